import { expect, it } from 'vitest';
import { ModelPace } from './model-pace.ts';

/** A rate that the limit has held at 4 for a minute. */
function lowered(bytesPerSecond = 10) {
  const pace = new ModelPace({ bytesPerSecond, increaseBytesPerSecond: 2 });
  pace.approach(4, 0);
  pace.approach(4, 60_000);
  return pace;
}

/** The rates of the periods from then on, until it has settled. */
function ratesUntil(pace: ModelPace, settledBytesPerS: number): number[] {
  const rates: number[] = [];
  for (let nowMs = 60_000; nowMs < Infinity; nowMs = pace.nextMs) {
    pace.approach(settledBytesPerS, nowMs);
    rates.push(pace.bytesPerS);
  }
  return rates;
}

it.each([
  [1, [1]],
  [7, [4, 6, 7]],
  [Infinity, [4, 6, 8, Infinity]],
])('falls at once, and rises step by step: to %d', (settledBytesPerS, rates) => {
  expect(ratesUntil(lowered(), settledBytesPerS)).toEqual(rates);
});

it('needs few periods for a rise that takes days', () => {
  expect(ratesUntil(lowered(1e6), Infinity).length).toBeLessThan(200);
});
