import { expect, it } from 'vitest';
import { FAULT_KIND_NAMES, faultKindRow, hasTag, isSlowdown } from '../../record/schema.ts';
import { validationOnlyFaultRegistry } from './faults.ts';

const kinds = validationOnlyFaultRegistry().kinds();

it('has no row for a kind of fault that does not exist', () => {
  expect(FAULT_KIND_NAMES.toSorted()).toEqual([...kinds.map(({ kind }) => kind), 'failure-log'].sort());
});

it.each(kinds)('the row of $kind fits its definition', ({ kind, target, duration, fields }) => {
  expect(/ (of|on|to)$/.test(faultKindRow(kind)?.noun ?? ''), 'its noun leads to a target').toBe(target === 'nodes');
  if (isSlowdown(kind)) expect(fields).toContain('factor');
  if (hasTag(kind, 'corrupts')) expect(duration).toBe('none');
  if (hasTag(kind, 'new-disk'))
    expect(['stops', 'restarts', 'loses-writes'].every((tag) => hasTag(kind, tag as never))).toBe(true);
});
