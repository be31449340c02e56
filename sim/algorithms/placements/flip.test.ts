import { describe, expect, it } from 'vitest';
import recorded from '../testdata/fliphash.json' with { type: 'json' };
import { word64 } from '../testdata/word64.ts';
import { flip } from './flip.ts';

describe('flip', () => {
  it('is the authors’, up to 2^30 buckets', () => {
    for (const [key, found] of recorded.keys) {
      const word = word64(BigInt(`0x${key}`));
      expect(
        recorded.buckets.map((buckets) => flip(word, buckets)),
        `${key}`,
      ).toEqual(found);
    }
  });

  it('moves keys only to the bucket that is new', () => {
    for (let n = 0; n < 50; n++) {
      const key = word64(BigInt(n) * 0x9e3779b97f4a7c15n);
      for (let buckets = 1; buckets < 70; buckets++) {
        const after = flip(key, buckets + 1);
        if (after !== buckets) expect(after).toBe(flip(key, buckets));
      }
    }
  });
});
