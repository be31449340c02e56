import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chooseBins, maxPerBin, meanPerBin, ratePerBin } from './bins.ts';

describe('thinning', () => {
  it('keeps the highest value and the sum, whatever the number of bins', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 0, max: 1000 }), { minLength: 1, maxLength: 200 }),
        fc.integer({ min: 1, max: 50 }),
        (series, limit) => {
          const bins = chooseBins(series.length, limit);
          expect(bins.count).toBeLessThanOrEqual(limit);
          expect(Math.max(...maxPerBin(series, bins).map((value) => value ?? -1))).toBe(Math.max(...series));
          const secondsOf = (bin: number) => Math.min(bins.merged, series.length - bin * bins.merged);
          expect(
            ratePerBin(series, bins, 1_000).reduce((sum, rate, bin) => sum + rate * secondsOf(bin), 0),
          ).toBeCloseTo(series.reduce((sum, value) => sum + value, 0));
        },
      ),
      { seed: 1, numRuns: 100 },
    );
  });

  it('keeps a steady rate up to the end, where the last bin is short', () => {
    expect(ratePerBin([5, 5, 5, 5, 5], chooseBins(5, 2), 100)).toEqual([50, 50]);
  });

  it('keeps gaps instead of turning them into zeros', () => {
    expect(meanPerBin([null, 4, null, null], chooseBins(4, 2))).toEqual([4, null]);
    expect(maxPerBin([null, 4, null, null], chooseBins(4, 2))).toEqual([4, null]);
  });
});
