import { bytesPer, splitSize } from '../../base/units.ts';
import { printedBytes } from '../sizes.ts';

/**
 * Elasticsearch cuts sizes off after one decimal, and percentages before it: `1tb` is anything below 1.1 TiB. Each
 * column thus bounds the others. Sources: `Strings.format1Decimals` and `RestAllocationAction`.
 */

export interface Range {
  readonly least: number;
  readonly most: number;
}

export const ANY_SIZE: Range = { least: 0, most: Infinity };

/** The bounds hardly move after this many rounds. */
const ROUNDS = 4;

/** The sizes that print as this text. */
export function rangeOfCutSize(text: string): Range {
  const least = printedBytes(text, 1024);
  return { least, most: least + bytesPer(splitSize(text)[1] || 'b', 1024) / 10 };
}

export function middleOf({ least, most }: Range): number {
  return Math.round((least + most) / 2);
}

/** The likeliest sizes of a disk; undefined if its columns contradict each other. */
export function sizesWithin({ total, used, free, fill }: Record<'total' | 'used' | 'free' | 'fill', Range>) {
  let capacity = total;
  let share = fill;
  for (let round = 0; round < ROUNDS; round++) {
    capacity = overlapOf(capacity, totalOf(used, free), ratioOf(used, share), ratioOf(free, restOf(share)));
    share = overlapOf(share, ratioOf(used, capacity), restOf(ratioOf(free, capacity)));
  }
  if (capacity.least > capacity.most || share.least > share.most) return undefined;
  const capacityBytes = middleOf(capacity);
  return { capacityBytes, usedBytes: Math.round((capacityBytes * (share.least + share.most)) / 2) };
}

function overlapOf(...ranges: readonly Range[]): Range {
  return { least: Math.max(...ranges.map(({ least }) => least)), most: Math.min(...ranges.map(({ most }) => most)) };
}

function totalOf(a: Range, b: Range): Range {
  return { least: a.least + b.least, most: a.most + b.most };
}

function ratioOf(a: Range, b: Range): Range {
  return { least: a.least / b.most || 0, most: a.most / b.least };
}

function restOf({ least, most }: Range): Range {
  return { least: Math.max(0, 1 - most), most: 1 - least };
}
