import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { vectors } from '../testdata/vectors.ts';
import { word64 } from '../testdata/word64.ts';
import { crc32OfText } from './crc32.ts';
import { fnv1a64 } from './fnv1a64.ts';
import { crc32cWord } from './hash.ts';
import { type Hash64, hashText } from './hash64.ts';
import { siphash24 } from './siphash24.ts';
import { splitMix64 } from './splitmix64.ts';
import { Word64 } from './word64.ts';
import { xxh64 } from './xxh64.ts';

const runs = { seed: 1, numRuns: 200 };
const mask = 0xffffffffffffffffn;
const number64 = fc.bigInt({ min: 0n, max: mask });
const out = new Word64();

const rows = z.array(z.object({ input: z.string(), crc32_ieee: z.number() }).catchall(z.unknown()));
const recorded = vectors(
  'hashes.json',
  z.object({
    strings: rows,
    siphash24_vectors_sip64: z.array(z.string()),
    xxh64_testdata: z.array(z.tuple([z.number(), z.number(), z.string()])),
    crc32c_crc32q: z.object({ rows: z.array(z.tuple([z.string(), z.string(), z.number()])) }),
  }),
);

function bytes(hash: Hash64, input: Uint8Array): bigint {
  hash(input, input.length, out);
  return out.toBigInt();
}

describe('64-bit arithmetic', () => {
  const results = (a: bigint, b: bigint, bits: number): bigint[] => {
    const x = word64(a);
    const y = word64(b);
    const copy = () => new Word64().copy(x);
    return [
      copy().add(y.high, y.low),
      copy().subtract(y.high, y.low),
      copy().multiply(y.high, y.low),
      copy().xor(y),
      copy().xorShiftRight(bits % 32 || 1),
      copy().xorShiftLeft(bits % 32 || 1),
      copy().rotateLeft(bits),
    ].map((word) => word.toBigInt());
  };

  it('is that of whole numbers modulo 2^64', async () => {
    await fc.assert(
      fc.property(number64, number64, fc.integer({ min: 1, max: 63 }), (a, b, bits) => {
        const n = BigInt(bits);
        const shift = BigInt(bits % 32 || 1);
        expect(results(a, b, bits)).toEqual([
          (a + b) & mask,
          (a - b) & mask,
          (a * b) & mask,
          a ^ b,
          a ^ (a >> shift),
          (a ^ (a << shift)) & mask,
          ((a << n) | (a >> (64n - n))) & mask,
        ]);
        expect(word64(a).isBelow(word64(b))).toBe(a < b);
      }),
      runs,
    );
  });

  it('has exact remainders up to a divisor of 2^26', async () => {
    await fc.assert(
      fc.property(number64, fc.integer({ min: 1, max: 0x4000000 }), (a, divisor) => {
        expect(BigInt(word64(a).modulo(divisor))).toBe(a % BigInt(divisor));
      }),
      runs,
    );
  });
});

describe('SplitMix64', () => {
  it('begins as published from the seed 1234567', () => {
    const state = word64(1234567n);
    const sequence = Array.from({ length: 3 }, () => {
      splitMix64(state, out);
      return out.toBigInt();
    });
    // The outputs that Rosetta Code lists for this seed, and every implementation there gives.
    expect(sequence).toEqual([6457827717110365317n, 3203168211198807973n, 9817491932198370423n]);
  });
});

describe('recorded from the references', () => {
  it.each<readonly [string, Hash64]>([
    ['fnv1a_64', fnv1a64],
    ['xxh64_seed0', xxh64()],
    ['xxh64_seed1', xxh64(1)],
    ['siphash24_k(0,0)', siphash24(new Word64(), new Word64())],
    ['siphash24_k(1,0)', siphash24(word64(1n), new Word64())],
    ['siphash24_k(0xdeadbeefcafebabe,0)', siphash24(word64(0xdeadbeefcafebaben), new Word64())],
  ])('%s of 62 texts', (name, hash) => {
    for (const row of recorded.strings) {
      expect(hashText(row.input, hash, out).toBigInt().toString(), row.input).toBe(row[name]);
    }
  });

  it('SipHash of the official inputs', () => {
    const key = [word64(0x0706050403020100n), word64(0x0f0e0d0c0b0a0908n)] as const;
    recorded.siphash24_vectors_sip64.forEach((hex, length) => {
      const expected = Buffer.from(hex, 'hex').readBigUInt64LE();
      expect(
        bytes(
          siphash24(...key),
          Uint8Array.from({ length }, (_, i) => i),
        ),
      ).toBe(expected);
    });
  });

  it('XXH64 of the official inputs', () => {
    const buffer = new Uint8Array(256);
    let generator = 2654435761n;
    for (let i = 0; i < buffer.length; i++) {
      buffer[i] = Number(generator >> 56n);
      generator = (generator * 11400714785074694797n) & mask;
    }
    for (const [length, seed, hex] of recorded.xxh64_testdata) {
      expect(bytes(xxh64(seed), buffer.subarray(0, length))).toBe(BigInt(`0x${hex}`));
    }
  });

  it('CRC-32 of 62 texts', () => {
    for (const { input, crc32_ieee: expected } of recorded.strings) {
      expect(crc32OfText(input), input).toBe(expected);
    }
  });

  it('CRC-32C of words, as the processor has it', () => {
    for (const [value, register, expected] of recorded.crc32c_crc32q.rows) {
      const { high, low } = word64(BigInt(value));
      expect(crc32cWord(high, low, word64(BigInt(register)).low)).toBe(expected);
    }
  });
});
