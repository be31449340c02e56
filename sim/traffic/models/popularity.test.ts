import { describe, expect, it } from 'vitest';
import { testStream } from '../testdata/traffic.ts';
import { popularityKinds } from './popularity.ts';

const COUNT = 1_000;
const SAMPLES = 40_000;

/** How often each key is drawn. */
function draws(input: unknown, newest = COUNT - 1): Float64Array {
  const popularity = popularityKinds.build(popularityKinds.schema.parse(input), COUNT);
  const stream = testStream('popularity');
  const seen = new Float64Array(newest + 1);
  for (let i = 0; i < SAMPLES; i++) {
    const rank = popularity.rank(stream, newest);
    if (!Number.isInteger(rank) || rank < 0 || rank > newest) throw new RangeError(`rank ${rank}`);
    seen[rank] = (seen[rank] ?? 0) + 1;
  }
  return seen;
}

const shareOf = (seen: Float64Array, from: number, until: number) =>
  seen.subarray(from, until).reduce((sum, count) => sum + count, 0) / SAMPLES;
const fourSigma = (share: number) => 4 * Math.sqrt((share * (1 - share)) / SAMPLES);

describe('popularity', () => {
  it('of a hot set gives it its share, evenly', () => {
    const seen = draws({ kind: 'hot-set', keys: 0.1, share: 0.7 });
    expect(Math.abs(shareOf(seen, 0, 100) - 0.7)).toBeLessThan(fourSigma(0.7));
    expect(Math.abs(shareOf(seen, 0, 50) - 0.35)).toBeLessThan(fourSigma(0.35));
    expect(Math.abs(shareOf(seen, 550, 1000) - 0.15)).toBeLessThan(fourSigma(0.15));
  });

  it('of a hot set of all keys is uniform', () => {
    const seen = draws({ kind: 'hot-set', keys: 1, share: 0.7 });
    expect(Math.abs(shareOf(seen, 0, 500) - 0.5)).toBeLessThan(fourSigma(0.5));
  });

  it('of the latest falls off by Zipf from the newest key, wherever that is', () => {
    const harmonic = Array.from({ length: COUNT }, (_, i) => 1 / (i + 1)).reduce((a, b) => a + b);
    const seen = draws({ kind: 'latest', exponent: 1 }, 1_500);
    for (const age of [0, 1, 9]) {
      const expected = 1 / (age + 1) / harmonic;
      expect(Math.abs(shareOf(seen, 1_500 - age, 1_501 - age) - expected)).toBeLessThan(fourSigma(expected));
    }
    expect(shareOf(seen, 0, 501)).toBe(0);
  });

  it('as YCSB scrambles it gives the hottest key the share of its published constant, and all others a little more', () => {
    // ScrambledZipfianGenerator.ZETAN: the sum of i^-0.99 over its items. What is hashed falls on all keys alike.
    const zetan = 26.46902820178302;
    const own = Array.from({ length: COUNT }, (_, i) => Math.exp(-0.99 * Math.log(i + 1)) / zetan);
    const hashed = (1 - own.reduce((a, b) => a + b)) / COUNT;
    const seen = draws({ kind: 'scrambled-zipf' });
    for (const rank of [0, 1, 9]) {
      const expected = (own[rank] ?? 0) + hashed;
      expect(Math.abs(shareOf(seen, rank, rank + 1) - expected)).toBeLessThan(fourSigma(expected));
    }
    expect(Math.abs(shareOf(seen, 500, 1_000) - own.slice(500).reduce((a, b) => a + b) - hashed * 500)).toBeLessThan(
      0.01,
    );
  });

  it('of a scan takes every key in turn', () => {
    expect(draws({ kind: 'scan' }).every((times) => times === SAMPLES / COUNT)).toBe(true);
    const scan = popularityKinds.build({ kind: 'scan' }, 3);
    expect([1, 2, 3, 4, 5].map(() => scan.rank(testStream('x'), 2))).toEqual([0, 1, 2, 0, 1]);
  });
});
