import { describe, expect, it } from 'vitest';
import { mixPair } from '../hash.ts';
import { sizeKinds } from './sizes.ts';

const count = 20_000;

/** Sizes of all keys, the hottest first. */
function sizesOf(input: unknown): number[] {
  const sizes = sizeKinds.build(sizeKinds.schema.parse(input), count);
  return Array.from({ length: count }, (_, rank) => sizes.sizeBytes(mixPair(7, rank), rank));
}

const shareAbove = (sizes: readonly number[], limit: number) => sizes.filter((size) => size > limit).length / count;

/** Four standard deviations of a share over all keys. */
const fourSigma = (share: number) => 4 * Math.sqrt((share * (1 - share)) / count);

describe('sizes', () => {
  it.each([
    { kind: 'fixed', bytes: 1000.5 },
    { kind: 'lognormal', medianBytes: 1000, sigma: 1, minBytes: 500.5, maxBytes: 2000.5 },
    { kind: 'pareto', minBytes: 1000, shape: 1, maxBytes: 2000.5 },
  ])('are whole bytes even if the scenario has a fraction: $kind', (spec) => {
    expect(sizesOf(spec).filter((size) => !Number.isInteger(size))).toEqual([]);
  });

  it('by Pareto have the tail of their exponent, within their limits', () => {
    const sizes = sizesOf({ kind: 'pareto', minBytes: 1000, shape: 1.2, maxBytes: '1MiB' });
    for (const times of [2, 10, 100]) {
      const expected = Math.exp(-1.2 * Math.log(times));
      expect(Math.abs(shareAbove(sizes, 1000 * times) - expected)).toBeLessThan(fourSigma(expected));
    }
    expect(Math.min(...sizes)).toBe(1000);
    expect(Math.max(...sizes)).toBe(1 << 20);
  });

  it('by two classes have their shares and medians', () => {
    const exact = sizesOf({ kind: 'bimodal', smallBytes: 10, largeBytes: '4MiB', largeShare: 0.05 });
    expect(new Set(exact)).toEqual(new Set([10, 4 << 20]));
    expect(Math.abs(shareAbove(exact, 10) - 0.05)).toBeLessThan(fourSigma(0.05));
    const spread = sizesOf({ kind: 'bimodal', smallBytes: 1000, largeBytes: '1GiB', largeShare: 0.5, sigma: 1 });
    expect(Math.abs(shareAbove(spread, 1000) - 0.75)).toBeLessThan(fourSigma(0.75));
    expect(Math.abs(shareAbove(spread, 1 << 30) - 0.25)).toBeLessThan(fourSigma(0.25));
  });

  it.each([-0.9, -0.4, 0.6])(
    'correlate with popularity as asked (%d), and are the same sizes together',
    (correlation) => {
      const plain = { kind: 'lognormal', medianBytes: '1MiB', sigma: 1 };
      const sizes = sizesOf({ kind: 'correlated', correlation, sizes: plain });
      const order = Array.from(sizes.keys()).sort((a, b) => (sizes[a] ?? 0) - (sizes[b] ?? 0));
      const middle = (count - 1) / 2;
      const covariance = order.reduce((sum, rank, size) => sum + (rank - middle) * (size - middle), 0) / count;
      // Ranks grow as popularity falls. Standard deviation of the estimate: below 1/√count.
      expect(Math.abs((-12 * covariance) / count / count - correlation)).toBeLessThan(4 / Math.sqrt(count));
      for (const [limit, share] of [
        [1 << 20, 0.5],
        [Math.E * (1 << 20), 0.1587],
      ] as const)
        expect(Math.abs(shareAbove(sizes, limit) - share)).toBeLessThan(fourSigma(share));
    },
  );
});
