import { crc32OfText } from '../../hashes/crc32.ts';
import { utf8 } from '../../hashes/hash.ts';

/**
 * The hash functions of HAProxy's `hash-type`. All give 32 bits as a signed number: larger ones would be allocated.
 *
 * Source: HAProxy 2.6, `src/hash.c` and `full_hash` in `include/haproxy/intops.h`.
 */
export const haproxyHashes = { sdbm, djb2, wt6, crc32: (key: string) => crc32OfText(key) | 0 } as const;

function sdbm(key: string): number {
  const { bytes, length } = utf8(key);
  let hash = 0;
  for (let at = 0; at < length; at++) hash = ((bytes[at] ?? 0) + Math.imul(hash, 65_599)) | 0;
  return hash;
}

function djb2(key: string): number {
  const { bytes, length } = utf8(key);
  let hash = 5381;
  for (let at = 0; at < length; at++) hash = ((bytes[at] ?? 0) + Math.imul(hash, 33)) | 0;
  return hash;
}

/** W. Tarreau's own: two registers that rotate by what they hold. */
function wt6(key: string): number {
  const { bytes, length } = utf8(key);
  let a = 0xa53c965a | 0;
  let b = 0x5ca6953a | 0;
  let left = 6;
  let right = 18;
  for (let at = 0; at < length; at++) {
    const byte = bytes[at] ?? 0;
    a = ~(a ^ byte);
    b = ~(b + byte);
    const turned = (b << left) | (b >>> (32 - left));
    b = (a << right) | (a >>> (32 - right));
    a = turned;
    const steps = ((a >>> 16) ^ b) & 0xffff;
    left = steps & 31;
    right = steps >>> 11;
  }
  return a ^ b;
}

/** R. Jenkins' integer hash of six shifts, times a prime near 3/4 of 2^32: HAProxy's `avalanche`. */
export function fullHash(value: number): number {
  let a = value | 0;
  a = (a + 0x7ed55d16 + (a << 12)) | 0;
  a = a ^ 0xc761c23c ^ (a >>> 19);
  a = (a + 0x165667b1 + (a << 5)) | 0;
  a = ((a + 0xd3a2646c) | 0) ^ (a << 9);
  a = (a + 0xfd7046c5 + (a << 3)) | 0;
  a = a ^ 0xb55a4f09 ^ (a >>> 16);
  return Math.imul(a, 3221225473);
}
