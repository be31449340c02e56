import { expect, it } from 'vitest';
import { standbyNeededBy, withAddedNodesNamed } from './added-nodes.ts';

const add = (fields: object) => ({ kind: 'add-nodes', at: 0, ...fields });
const named = (data: object, ...faults: object[]) => withAddedNodesNamed({ cluster: { data }, faults }, 'here');

it('gives a count the next nodes, and the cluster as many on standby', () => {
  expect(named({ count: 6 }, add({ count: 2 }), add({ count: 1 }))).toEqual({
    cluster: { data: { count: 6, standby: 3 } },
    faults: [add({ target: ['data-7', 'data-8'] }), add({ target: ['data-9'] })],
  });
});

it('takes written standby nodes first, but none that another addition names', () => {
  expect(named({ count: 3, standby: 5 }, add({ count: 2 }), add({ target: 'data-4' }))).toEqual({
    cluster: { data: { count: 3, standby: 5 } },
    faults: [add({ target: ['data-5', 'data-6'] }), add({ target: 'data-4' })],
  });
  expect(standbyNeededBy([add({ count: 2 }), add({ target: 'data-4' })])).toBe(3);
  expect(standbyNeededBy([add({ target: 'data-4' })])).toBe(0);
});

it.each([
  [{ count: 0 }, 'here: faults.0.count: found 0; accepted: a whole number from 1'],
  [{ count: 'two' }, 'accepted: a whole number from 1'],
  [{ count: 1, target: 'data-7' }, 'found a target too'],
])('refuses %j', (fields, message) => {
  expect(() => named({ count: 6 }, add(fields))).toThrow(message);
});
