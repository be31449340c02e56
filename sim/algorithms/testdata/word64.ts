import { Word64 } from '../hashes/word64.ts';

/** The number as two halves. */
export function word64(value: bigint): Word64 {
  return new Word64(Number((value >> 32n) & 0xffffffffn), Number(value & 0xffffffffn));
}
