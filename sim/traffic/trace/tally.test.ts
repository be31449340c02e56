import { expect, it } from 'vitest';
import { ratesPerBin } from './tally.ts';

it.each([
  ['whole bins', [2, 4, 6], 6_000, [1, 2, 3]],
  ['a last bin that holds only the last request', [2, 4, 1], 4_001, [1, 2.5, 2.5]],
  ['a steady rate that ends within a bin', [20, 20, 10], 5_000, [10, 10, 10]],
  ['a log shorter than a bin', [5], 500, [10]],
])('gives the rates of %s', (_what, requests, durationMs, rates) => {
  expect(ratesPerBin({ binMs: 2_000, requests }, durationMs)).toEqual(rates.map((rate) => expect.closeTo(rate, 2)));
});
