import { expect, it } from 'vitest';
import { momentWith } from '../testdata/made-up.ts';
import { HighestScore } from './hardest.ts';

it.each([
  [[111, 0], 1],
  [[109, 10], 0],
  [[95, 12], 1],
  [[90, 99], 0],
])('replaces a score of 100, 10 by %j only for a tenth more in the first number that differs', (score, atMs) => {
  const highest = new HighestScore(1.1);
  highest.offer(momentWith({ atMs: 0 }), [100, 10]);
  highest.offer(momentWith({ atMs: 1 }), score);
  expect(highest.moment?.atMs).toBe(atMs);
});
