import { expect, it } from 'vitest';
import { describeTimeLeft } from './time-left.ts';

it.each([
  [0.2, 'about 40 s left'],
  [1 / 61, 'about 10 min left'],
  [0.0005, 'about 6 h left'],
])('extrapolates ten seconds for a share of %d', (share, text) => {
  expect(describeTimeLeft(10_000, share)).toBe(text);
});
