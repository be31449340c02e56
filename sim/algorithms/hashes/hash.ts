/**
 * The hash functions of the store: which partition a key belongs to, where a name lies on a ring, and
 * the checksum of a block. All return unsigned 32-bit numbers and allocate nothing per call.
 */

/** Grows to the longest text hashed so far. */
const encoded = { bytes: new Uint8Array(4096), length: 0 };

/** Encodes `text` into a shared buffer, which the next call overwrites. */
export function utf8(text: string): Readonly<typeof encoded> {
  if (encoded.bytes.length < text.length * 3) encoded.bytes = new Uint8Array(text.length * 6);
  encoded.length = writeUtf8(text, encoded.bytes);
  return encoded;
}

/**
 * Writes `text` as UTF-8 to the start of `target` and returns the number of bytes. A lone surrogate becomes
 * U+FFFD, as with TextEncoder. `target` must hold three bytes a UTF-16 unit.
 */
export function writeUtf8(text: string, target: Uint8Array): number {
  let length = 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) {
      target[length++] = unit;
      continue;
    }
    if (unit < 0x800) {
      target[length++] = 0xc0 | (unit >> 6);
      target[length++] = 0x80 | (unit & 0x3f);
      continue;
    }
    let point = unit;
    if ((unit & 0xf800) === 0xd800) {
      const next = i + 1 < text.length ? text.charCodeAt(i + 1) : 0;
      if (unit < 0xdc00 && (next & 0xfc00) === 0xdc00) {
        point = 0x10000 + ((unit & 0x3ff) << 10) + (next & 0x3ff);
        i++;
      } else {
        point = 0xfffd;
      }
    }
    if (point < 0x10000) {
      target[length++] = 0xe0 | (point >> 12);
    } else {
      target[length++] = 0xf0 | (point >> 18);
      target[length++] = 0x80 | ((point >> 12) & 0x3f);
    }
    target[length++] = 0x80 | ((point >> 6) & 0x3f);
    target[length++] = 0x80 | (point & 0x3f);
  }
  return length;
}

/**
 * MurmurHash3_x86_32 of the UTF-8 of `text`.
 *
 * Source: A. Appleby, SMHasher, `MurmurHash3.cpp`.
 */
export function murmur3(text: string, seed = 0): number {
  const length = text.length;
  const body = length & ~3;
  let hash = seed | 0;
  for (let i = 0; i < body; i += 4) {
    const a = text.charCodeAt(i);
    const b = text.charCodeAt(i + 1);
    const c = text.charCodeAt(i + 2);
    const d = text.charCodeAt(i + 3);
    if ((a | b | c | d) > 0x7f) return murmur3Utf8(text, seed);
    hash = mixIn(hash, a | (b << 8) | (c << 16) | (d << 24));
  }
  let tail = 0;
  for (let i = length - 1; i >= body; i--) {
    const unit = text.charCodeAt(i);
    if (unit > 0x7f) return murmur3Utf8(text, seed);
    tail = (tail << 8) | unit;
  }
  return avalanche(hash ^ scramble(tail) ^ length);
}

/** Slow path for non-ASCII text. ASCII keys need no encoding and hash twice as fast. */
function murmur3Utf8(text: string, seed: number): number {
  const { bytes, length } = utf8(text);
  return murmur3Bytes(bytes, length, seed);
}

/** MurmurHash3_x86_32 of the first `length` of `bytes`. */
export function murmur3Bytes(bytes: Uint8Array, length = bytes.length, seed = 0): number {
  const body = length & ~3;
  let hash = seed | 0;
  for (let i = 0; i < body; i += 4) hash = mixIn(hash, littleEndian32(bytes, i));
  let tail = 0;
  for (let i = length - 1; i >= body; i--) tail = (tail << 8) | byteAt(bytes, i);
  return avalanche(hash ^ scramble(tail) ^ length);
}

/** MurmurHash3_x86_32 of the four little-endian bytes of `word`: the hash for pairs of numbers, one as seed. */
export function murmur3Word(word: number, seed: number): number {
  return avalanche(mixIn(seed | 0, word | 0) ^ 4);
}

/**
 * The first position from `from` on whose seed gives `word` a {@link murmur3Word} of `least` or more; the number of
 * seeds if there is none. The inner loop of a lookup that asks all nodes and wants the few best: 1 to 2 ns a seed.
 *
 * @param seeds - Signed 32-bit numbers. No typed array: V8 may have to ask at every step whether its buffer is still
 * there.
 */
export function nextHashOfAtLeast(word: number, seeds: readonly number[], from: number, least: number): number {
  const scrambled = scramble(word | 0);
  // The last step of the hash leaves the upper half as it is, so that it can be left out where that is too small.
  const limit = (least & 0xffff0000) ^ 0x80000000;
  let at = from;
  for (; at < seeds.length; at++) {
    const mixed = (seeds[at] ?? 0) ^ scrambled;
    let h = ((((mixed << 13) | (mixed >>> 19)) * 5 + 0xe6546b64) | 0) ^ 4;
    h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
    h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
    if ((h ^ 0x80000000) >= limit && (h ^ (h >>> 16)) >>> 0 >= least) break;
  }
  return at;
}

function scramble(word: number): number {
  const product = Math.imul(word, 0xcc9e2d51);
  return Math.imul((product << 15) | (product >>> 17), 0x1b873593);
}

function mixIn(hash: number, word: number): number {
  const mixed = hash ^ scramble(word);
  return (Math.imul((mixed << 13) | (mixed >>> 19), 5) + 0xe6546b64) | 0;
}

function avalanche(hash: number): number {
  let h = hash;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

function byteAt(bytes: Uint8Array, index: number): number {
  return bytes[index] ?? 0;
}

/**
 * The hash of an object's key, the same on every node: its partition and its point on a gateway's ring come from it.
 */
export function hashKey(key: string): number {
  return murmur3(key);
}

/** The partition of `key`, 0 to `partitionCount` − 1. `partitionCount` is a whole number, 1 or more. */
export function partitionOf(key: string, partitionCount: number): number {
  return partitionOfHash(hashKey(key), partitionCount);
}

/**
 * The name that determines a block's partition: an object's first block is named by the key, each later one by the key
 * and its position.
 */
export function blockName(key: string, position: number): string {
  return position === 0 ? key : `${key}/${position}`;
}

/**
 * The partition of a key whose `hashKey` is known. It is the remainder, so it comes from the low bits. A ring orders
 * keys by the high bits, and the keys of one partition must not be neighbours on it.
 */
export function partitionOfHash(keyHash: number, partitionCount: number): number {
  // V8 boxes the remainder of a large hash, and then the partition of every block, message and event.
  return (keyHash % partitionCount) | 0;
}

/** The reflected Castagnoli polynomial 0x1EDC6F41. */
export const CRC32C_POLYNOMIAL = 0x82f63b78;

/** Eight tables of 256: table k advances a byte's remainder by k further zero bytes. */
const slices = sliceTables();

function sliceTables(): Int32Array {
  const tables = new Int32Array(8 * 256);
  for (let byte = 0; byte < 256; byte++) {
    let remainder = byte;
    for (let bit = 0; bit < 8; bit++) remainder = (remainder >>> 1) ^ (remainder & 1 ? CRC32C_POLYNOMIAL : 0);
    tables[byte] = remainder;
  }
  for (let at = 256; at < tables.length; at++) {
    const shorter = slice(tables, at - 256);
    tables[at] = slice(tables, shorter & 0xff) ^ (shorter >>> 8);
  }
  return tables;
}

function slice(tables: Int32Array, at: number): number {
  return tables[at] ?? 0;
}

/** From this length on, reading whole words saves more than their view costs. */
const MIN_VIEW_BYTES = 1_024;

let nativeCrc32c: ((bytes: Uint8Array, seed: number) => number) | undefined;

/** Gives long inputs to a faster implementation of the same function. Only real nodes have such inputs often. */
export function useNativeCrc32c(implementation: typeof nativeCrc32c): void {
  nativeCrc32c = implementation;
}

/**
 * CRC-32C of `bytes`, continued from `seed`, the checksum of the preceding bytes: `crc32c(b, crc32c(a))` is the
 * checksum of a and b together. `start` and `end` select a part without the cost of a view.
 *
 * Source: RFC 3720, appendix B.4 (iSCSI); eight bytes a step after Kounavis and Berry, "Novel table lookup-based
 * algorithms for high-performance CRC generation" (2008).
 */
export function crc32c(bytes: Uint8Array, seed = 0, start = 0, end = bytes.length): number {
  const body = end - ((end - start) & 7);
  let crc = ~seed;
  let i = start;
  if (end - start >= MIN_VIEW_BYTES) {
    if (nativeCrc32c !== undefined) return nativeCrc32c(bytes.subarray(start, end), seed >>> 0);
    const view = new DataView(bytes.buffer, bytes.byteOffset, end);
    for (; i < body; i += 8)
      crc = fourSlices(4, crc ^ view.getInt32(i, true)) ^ fourSlices(0, view.getInt32(i + 4, true));
  }
  for (; i < body; i += 8)
    crc = fourSlices(4, crc ^ littleEndian32(bytes, i)) ^ fourSlices(0, littleEndian32(bytes, i + 4));
  for (; i < end; i++) crc = slice(slices, (crc ^ byteAt(bytes, i)) & 0xff) ^ (crc >>> 8);
  return ~crc >>> 0;
}

/**
 * One step of the processor's CRC-32C instruction on a word of 64 bits in two halves: `register` goes in and comes out
 * without the inversions of a checksum, a fast hash of two numbers.
 *
 * Source: Intel SSE4.2, `crc32q`.
 */
export function crc32cWord(high: number, low: number, register: number): number {
  return (fourSlices(4, register ^ low) ^ fourSlices(0, high)) >>> 0;
}

/** The remainder of four bytes that `zeros` zero bytes follow. Half a step, because V8 does not inline a whole one. */
function fourSlices(zeros: number, word: number): number {
  const tables = slices;
  const first = zeros << 8;
  return (
    (tables[first + 0x300 + (word & 0xff)] ?? 0) ^
    (tables[first + 0x200 + ((word >>> 8) & 0xff)] ?? 0) ^
    (tables[first + 0x100 + ((word >>> 16) & 0xff)] ?? 0) ^
    (tables[first + (word >>> 24)] ?? 0)
  );
}

/** Four bytes from `at` on as a little-endian number. */
export function littleEndian32(bytes: Uint8Array, at: number): number {
  return (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
}
