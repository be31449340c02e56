import type { CrushBucket } from './crush-map.ts';
import { lowLogs, reciprocalsAndHighLogs } from './log-tables.ts';
import { rjenkins3 } from './rjenkins.ts';

/**
 * Index of the item that draws the longest straw for input `x` and replica `r`: the logarithm of a hash divided by its
 * weight, so that an item whose weight changes takes from others or gives to them, and nothing moves between those. The
 * first wins a tie; a bucket whose weights are all 0 gives its first item.
 *
 * The quotient of doubles rounds to that of whole numbers: both are below 2^49, so no quotient lies nearer to a whole
 * number than 2^−49 of itself without being one.
 *
 * Source: Ceph, `bucket_straw2_choose`; S. Weil et al., "CRUSH" (SC 2006) for straws.
 */
export function straw2({ items, weights }: Pick<CrushBucket, 'items' | 'weights'>, x: number, r: number): number {
  const logs = logsOfFractions();
  let longest = 0;
  let longestDraw = Number.NEGATIVE_INFINITY;
  for (let place = 0; place < items.length; place++) {
    const weight = weights[place] ?? 0;
    if (weight === 0) continue;
    const draw = Math.trunc((logs[rjenkins3(x, items[place] ?? 0, r) & 0xffff] ?? 0) / weight);
    if (draw <= longestDraw) continue;
    longestDraw = draw;
    longest = place;
  }
  return longest;
}

const two24 = 0x1000000;
const two48 = 0x1000000000000;

/**
 * 2^44 × log₂(`value` + 1) in Ceph's fixed point, for a whole `value` from 0 to 65,535. Exact to the bit, the table's
 * quirks included; all numbers on the way are whole and below 2^53.
 *
 * Source: Ceph, `crush_ln` of `src/crush/mapper.c`.
 */
export function fixedLog(value: number): number {
  let x = value + 1;
  let exponent = 15;
  if ((x & 0x18000) === 0) {
    const shift = Math.clz32(x & 0x1ffff) - 16;
    x <<= shift;
    exponent = 15 - shift;
  }
  const at = (x >> 8) * 2 - 256;
  const reciprocal = reciprocalsAndHighLogs[at] ?? 0;
  const highLog = reciprocalsAndHighLogs[at + 1] ?? 0;
  // The quotient lies just above 2^15, and its low byte is how far.
  const upper = Math.floor(reciprocal / two24);
  const lower = reciprocal - upper * two24;
  const quotient = Math.floor((x * upper + Math.floor((x * lower) / two24)) / two24);
  const lowLog = lowLogs[quotient & 0xff] ?? 0;
  return exponent * 0x100000000000 + Math.floor((highLog + lowLog) / 16);
}

let table: Float64Array | undefined;

/**
 * A table of 2^44 × log₂(x), where x is the 16 low bits of a hash, read as a fraction of 1. It takes 512 KiB, so it is
 * built on first use.
 */
function logsOfFractions(): Float64Array {
  table ??= Float64Array.from({ length: 0x10000 }, (_, value) => fixedLog(value) - two48);
  return table;
}
