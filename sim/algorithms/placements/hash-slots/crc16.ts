import { utf8 } from '../../hashes/hash.ts';

/** Number of hash slots of a Redis cluster. */
export const slotCount = 16_384;

const table = Uint16Array.from({ length: 256 }, (_, byte) => {
  let remainder = byte << 8;
  for (let bit = 0; bit < 8; bit++) remainder = (remainder << 1) ^ (remainder & 0x8000 ? 0x1021 : 0);
  return remainder;
});

/** CRC-16/XMODEM (polynomial 0x1021, from 0, not reflected) of `bytes` from `start` up to `end`. */
export function crc16(bytes: Uint8Array, start = 0, end = bytes.length): number {
  let crc = 0;
  for (let at = start; at < end; at++) crc = ((crc << 8) & 0xffff) ^ (table[(crc >>> 8) ^ (bytes[at] ?? 0)] ?? 0);
  return crc;
}

/**
 * The Redis hash slot of a key. If the text between the first `{` and the next `}` is not empty, only that is hashed,
 * so keys with the same text share a slot.
 *
 * Source: Redis cluster specification.
 */
export function slotOfKey(key: string): number {
  const open = key.indexOf('{');
  const close = open < 0 ? -1 : key.indexOf('}', open + 1);
  const hashed = close > open + 1 ? key.slice(open + 1, close) : key;
  const { bytes, length } = utf8(hashed);
  return crc16(bytes, 0, length) % slotCount;
}
