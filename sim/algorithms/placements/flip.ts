import { Word64 } from '../hashes/word64.ts';
import { lastInFirstOut, rankedBuckets } from './shared/ranked-buckets.ts';

/** Draws before a key falls back to the lower power of two. */
const maxDraws = 64;

/** The lower 32 bits of a hash of a key, one of many by a number of bits and the number of a draw. */
export type FlipHashFunction = (key: Word64, bits: number, draw: number) => number;

/**
 * FlipHash: the bucket of `key` among `buckets`. For a power of two it is the hash's low bits, those below the highest
 * set one flipped by another hash; where that is too large, further hashes decide between the upper half and the lower
 * power of two.
 *
 * Source: C. Masson, H. K. Lee, "FlipHash: A constant-time consistent range-hashing algorithm" (2024); bit-exact with
 * `fliphash_64` of their fliphash-rs.
 *
 * @param buckets - A whole number from 1 to 2^30.
 */
export function flip(key: Word64, buckets: number, hashOf: FlipHashFunction = mixed): number {
  if (buckets === 1) return 0;
  const last = buckets - 1;
  const bits = 31 - Math.clz32(last);
  const mask = (2 << bits) - 1;
  const hash = hashOf(key, 0, 0);
  const first = flipped(key, hash & mask, hashOf);
  if (first <= last) return first;
  const lower = mask >>> 1;
  for (let draw = 1; draw <= maxDraws; draw++) {
    const bucket = hashOf(key, bits, draw) & mask;
    if (bucket <= lower) break;
    if (bucket <= last) return bucket;
  }
  return flipped(key, hash & lower, hashOf);
}

/** The bucket among a power of two that the hash has these bits of. */
function flipped(key: Word64, hash: number, hashOf: FlipHashFunction): number {
  if (hash === 0) return 0;
  const highest = 31 - Math.clz32(hash);
  return hash ^ (hashOf(key, highest, 0) & ((1 << highest) - 1));
}

const state = new Word64();

/** The mix of the authors' code. */
function mixed(key: Word64, bits: number, draw: number): number {
  state.copy(key).multiply(0, 2 * bits + 1);
  state.xorShiftRight(27).multiply(0x3c79ac49, 0x2ba7b653);
  state.multiply(0, 2 * draw + 1);
  // x ^= x >> 33
  state.low ^= state.high >>> 1;
  state.multiply(0x1c69b3f7, 0x4ac4ae35);
  return state.xorShiftRight(27).low;
}

export const flipHash = rankedBuckets(
  {
    name: 'flip',
    summary: 'FlipHash: flipped low bits for a power of two, and a few draws that decide where the rest stands.',
    source:
      'C. Masson, H. K. Lee, "FlipHash: A constant-time consistent range-hashing algorithm" (2024); hashes as in the authors’ fliphash-rs.',
    complexity: 'Lookup O(1) expected per replica; memory O(nodes) for their names.',
    weakness: lastInFirstOut,
  },
  (hash, buckets) => flip(hash, buckets),
);
