import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { crc32OfText } from '../../hashes/crc32.ts';
import { Word64 } from '../../hashes/word64.ts';
import { vectors } from '../../testdata/vectors.ts';
import { textHashes } from './text-hash.ts';

const rows = vectors('hashes.json', z.object({ strings: z.array(z.looseObject({ input: z.string() })) })).strings;

describe('hashes recorded from the references', () => {
  it.each([
    ['xxh64', 'xxh64'],
    ['fnv1a-64', 'fnv1a_64'],
    ['murmur64a-envoy', 'murmur2_64A_seed_0xc70f6907'],
    ['siphash24', 'siphash24_k(0,0)'],
    ['siphash24-maglev', 'siphash24_k(0xdeadbeefcafebabe,0)'],
  ] as const)('%s', (name, column) => {
    const expected = rows.map((row) => row[column] ?? row[`${column}_seed0`]);
    expect(expected).not.toContain(undefined);
    expect(rows.map(({ input }) => String(textHashes[name](input, new Word64()).toBigInt()))).toEqual(expected);
  });

  it('crc32', () => {
    expect(rows.map(({ input }) => crc32OfText(input))).toEqual(rows.map((row) => row['crc32_ieee']));
  });
});
