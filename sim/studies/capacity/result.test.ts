import { expect, it } from 'vitest';
import { type CapacityRow, missesCapacityGoal } from './result.ts';

it.each([
  [100, undefined, false],
  [null, undefined, true],
  [100, 100, false],
  [100, 120, true],
])('a capacity of %s, growing from %s requests/s, misses its goal: %s', (held, fromRate, misses) => {
  const growth = fromRate === undefined ? undefined : { fromRate, perMonth: 0.05 };
  expect(missesCapacityGoal({ capacities: [{ held } as CapacityRow], growth })).toBe(misses);
});
