import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { interpolate, type Shard } from './reed-solomon.ts';

function stripeOf(k: number, m: number, length: number): Shard[] {
  const data = (position: number) => createHash('shake128', { outputLength: length }).update(String(position)).digest();
  const shards = Array.from({ length: k + m }, (_, position) => ({
    position,
    bytes: position < k ? data(position) : Buffer.alloc(length),
  }));
  interpolate(shards.slice(0, k), shards.slice(k), 0, length);
  return shards;
}

const digestOf = (shards: readonly Shard[]) =>
  shards.reduce((hash, { bytes }) => hash.update(bytes), createHash('md5')).digest('hex');

describe('Reed–Solomon', () => {
  // Recorded with `encode` of @digitaldefiance/reed-solomon-erasure.wasm 1.0.2, on the same data shards.
  it.each([
    [2, 1, 'cd99047aa9b7c386939fecbb64148d4a'],
    [4, 2, '708aec5fab44482a0655de5176c65e95'],
    [5, 3, 'f903b42d113dd8ba6fefdbd49ed3f0d0'],
    [8, 3, 'd794efbe625d4a9c3ab3839ef5c8b154'],
    [10, 4, '3f0ece46393a9a2cba267588ee9daf39'],
    [20, 10, '32baf15e22ef3eafd04d4f054f739aa2'],
  ])('%i+%i gives the parity of an independent implementation', (k, m, digest) => {
    expect(digestOf(stripeOf(k, m, 20_000).slice(k))).toBe(digest);
  });

  it.each([
    [2, 1, 3],
    [4, 2, 21],
    [5, 3, 92],
    [8, 3, 231],
    [3, 6, 465],
  ])('%i+%i restores each of its %i loss patterns', (k, m, patterns) => {
    const shards = stripeOf(k, m, 50);
    const losses = Array.from({ length: 1 << (k + m) }, (_, bits) => shards.filter((_, at) => bits & (1 << at)));
    const survivable = losses.filter(({ length }) => length > 0 && length <= m);
    expect(survivable).toHaveLength(patterns);
    for (const lost of survivable) {
      const rebuilt = lost.map(({ position }) => ({ position, bytes: Buffer.alloc(50) }));
      interpolate(
        shards
          .filter((shard) => !lost.includes(shard))
          .reverse()
          .slice(0, k),
        rebuilt,
        0,
        50,
      );
      expect(digestOf(rebuilt)).toBe(digestOf(lost));
    }
  });
});
