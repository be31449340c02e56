import { utf8 } from './hash.ts';
import type { Word64 } from './word64.ts';

/** A 64-bit hash of the first `length` of `bytes`, written to `out`. */
export type Hash64 = (bytes: Uint8Array, length: number, out: Word64) => void;

/** Writes the hash of the UTF-8 of `text` to `out`, and returns it. */
export function hashText(text: string, hash: Hash64, out: Word64): Word64 {
  const { bytes, length } = utf8(text);
  hash(bytes, length, out);
  return out;
}
