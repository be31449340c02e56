import { expect, it } from 'vitest';
import { WorstAvailability } from './worst-availability.ts';

/** Each second's served and lost requests. */
function worstOf(...seconds: [served: number, lost: number][]) {
  const worst = new WorstAvailability();
  for (const [second, [served, lost]] of seconds.entries()) {
    worst.add(1_000 * second, served, false);
    worst.add(1_000 * second + 999, lost, true);
  }
  return worst.finish().value;
}

it('is the worst second, however long the rest of the run is', () => {
  expect(worstOf([200, 0], [50, 150], [200, 0], [180, 20])).toBe(0.25);
});

it('joins seconds until they hold 100 requests', () => {
  expect(worstOf([50, 0], [40, 10], [50, 0], [50, 0])).toBe(0.9);
});

it('is the whole run if that has fewer, and absent without requests', () => {
  expect([worstOf([10, 0], [5, 5]), worstOf()]).toEqual([0.75, null]);
});
