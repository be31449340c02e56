import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { crc32cWord } from '../hashes/hash.ts';
import { hashText } from '../hashes/hash64.ts';
import { Word64 } from '../hashes/word64.ts';
import { xxh64 } from '../hashes/xxh64.ts';
import { vectors } from '../testdata/vectors.ts';
import { word64 } from '../testdata/word64.ts';
import { Memento } from './memento.ts';

const recorded = vectors(
  'mementohash.json',
  z.object({
    cases: z.array(
      z.object({
        initial: z.number(),
        steps: z.array(
          z.object({
            op: z.enum(['init', 'add', 'remove']),
            bucket: z.number(),
            size: z.number(),
            xxh64: z.array(z.number()),
            crc32c: z.array(z.number()),
          }),
        ),
      }),
    ),
  }),
);

const out = new Word64();

function byXxh64(memento: Memento, i: number): number {
  const text = `key-${i}`;
  return memento.bucketOf(hashText(text, xxh64(), new Word64()), (_, bucket, bound) => {
    return hashText(text, xxh64(bucket), out).modulo(bound);
  });
}

function byCrc32c(memento: Memento, i: number): number {
  const key = word64((BigInt(i) * 0x9e3779b97f4a7c15n) & 0xffffffffffffffffn);
  const hash = new Word64(0, crc32cWord(key.high, key.low, i));
  return memento.bucketOf(hash, (_, bucket, bound) => crc32cWord(key.high, key.low, bucket) % bound);
}

describe('recorded from the authors’ C++', () => {
  it('200 keys under two hash functions after each of 22 joins and leaves', () => {
    for (const { initial, steps } of recorded.cases) {
      const memento = new Memento(initial);
      for (const step of steps) {
        if (step.op === 'add') expect(memento.add()).toBe(step.bucket);
        if (step.op === 'remove') memento.remove(step.bucket);
        expect(memento.size).toBe(step.size);
        const about = `${initial} ${step.op} ${step.bucket}`;
        expect(
          step.xxh64.map((_, i) => byXxh64(memento, i)),
          about,
        ).toEqual(step.xxh64);
        expect(
          step.crc32c.map((_, i) => byCrc32c(memento, i)),
          about,
        ).toEqual(step.crc32c);
      }
    }
  });
});

describe('memento', () => {
  const owners = (memento: Memento) => Array.from({ length: 500 }, (_, i) => byCrc32c(memento, i));

  it('moves keys of the removed bucket only, and gives them back as it returns', async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.nat(19), { minLength: 1, maxLength: 19, size: 'max' }), (removals) => {
        const memento = new Memento(20);
        const history = [owners(memento)];
        for (const bucket of removals) {
          memento.remove(bucket);
          const before = history.at(-1) ?? [];
          const after = owners(memento);
          expect(after.filter((owner, key) => before[key] !== bucket && owner !== before[key])).toEqual([]);
          expect(after).not.toContain(bucket);
          history.push(after);
        }
        for (const bucket of [...removals].reverse()) {
          history.pop();
          expect(memento.add()).toBe(bucket);
          expect(owners(memento)).toEqual(history.at(-1));
        }
      }),
      { seed: 1, numRuns: 15 },
    );
  });

  /**
   * M. Coluzzi et al. (2023): the outer loop of a lookup runs once for each removed bucket that hashing comes upon,
   * O(ln(buckets / working)) times. The factor is 1, as for AnchorHash, whose hashes fall on the same numbers of
   * buckets.
   */
  it.each([
    [1000, 900],
    [1000, 500],
    [1000, 100],
  ])('hashes again ln(%i / %i) times on average', (buckets, working) => {
    const memento = new Memento(buckets);
    const order = Array.from({ length: buckets }, (_, i) => i).sort((a, b) => ((a * 617) % 1009) - ((b * 617) % 1009));
    for (const bucket of order.slice(working)) memento.remove(bucket);
    const keys = 2000;
    let hashes = 0;
    const key = new Word64();
    for (let i = 0; i < keys; i++) {
      key.set(crc32cWord(i, 1, 0), crc32cWord(i, 2, 0));
      memento.bucketOf(key, (_, bucket, bound) => {
        hashes++;
        return crc32cWord(i, 3, bucket) % bound;
      });
    }
    const expected = Math.log(buckets / working);
    expect(Math.abs(hashes / keys - expected)).toBeLessThan(4 * Math.sqrt(expected / keys));
  });

  it('refuses to remove an inactive or the last bucket', () => {
    const memento = new Memento(2);
    for (const bucket of [-1, 2, Number.NaN]) expect(() => memento.remove(bucket)).toThrow(RangeError);
    memento.remove(0);
    expect(() => memento.remove(0)).toThrow('bucket: found 0');
    expect(() => memento.remove(1)).toThrow(RangeError);
  });
});
