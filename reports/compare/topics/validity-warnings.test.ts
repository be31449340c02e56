import { expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { comparing } from '../../testdata/comparing.ts';
import { buildScorecard } from '../statistics/scorecard.ts';
import { findValidityWarnings } from './validity-warnings.ts';

/** The validity warnings if the baseline's crash hits data-1, and its rival's crash hits the given node. */
function kindsWith(target: string, settings: RunRecord['variant']['settings']) {
  const { comparison, records: bare } = comparing({ getP99Ms: { a: [1, 2], b: [3, 4] } });
  const crash = (node: string) => ({ kind: 'crash', line: '', targets: [node], startMs: 1, endMs: null, effects: 1 });
  const records = bare.map((record) =>
    record.variant.name === 'a'
      ? { ...record, variant: { ...record.variant, settings: {} }, faults: [crash('data-1')] }
      : { ...record, variant: { ...record.variant, settings }, faults: [crash(target)] },
  );
  return findValidityWarnings(records, buildScorecard(comparison, records)).map(({ kind }) => kind);
}

it.each([
  ['data-1', {}, []],
  ['data-2', {}, ['other-targets']],
  ['data-2', { 'faults.0.duration': '5s' }, ['other-targets']],
  ['data-2', { 'faults.0.target': 'data-2' }, []],
])('says when a fault hits %s under %j, unless the variant asks for that', (target, settings, kinds) => {
  expect(kindsWith(target, settings)).toEqual(kinds);
});

it.each([
  ['no-majority', [['a', 'b']]],
  ['refused', [['a'], ['b']]],
])('groups stuck work by its cause, whatever the words: no-majority and %s', (cause, groups) => {
  const { comparison, records: bare } = comparing({ getP99Ms: { a: [1, 2], b: [3, 4] } });
  const records = bare.map((record): RunRecord => {
    const { name } = record.variant;
    return { ...record, workLeft: { kind: 'stuck', cause: name === 'a' ? 'no-majority' : cause, why: `of ${name}` } };
  });
  expect(findValidityWarnings(records, buildScorecard(comparison, records)).map(({ variants }) => variants)).toEqual(
    groups,
  );
});

it.each([
  [{ isCopying: true }, ['copying']],
  [{}, []],
] as const)('says of unfinished work %j that it was still being copied', (more, kinds) => {
  const { comparison, records: bare } = comparing({ getP99Ms: { a: [1, 2], b: [3, 4] } });
  const records = bare.map((record): RunRecord => ({ ...record, workLeft: { kind: 'due', why: 'left', ...more } }));
  expect(findValidityWarnings(records, buildScorecard(comparison, records)).map(({ kind }) => kind)).toEqual(kinds);
});
