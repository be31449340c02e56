import { freemem } from 'node:os';
import { TrafficError } from '../traffic-error.ts';

/** Memory per request while a trace is read, and the peak while it is sorted. */
const READ_BYTES = 25;
const SORTED_BYTES = 38;
/**
 * Peak memory per request and per key while a trace is described or fitted, without the names of keys, which are
 * allocated before.
 */
const DESCRIBED_BYTES = 33;
const DESCRIBED_KEY_BYTES = 50;
/** Querying free memory costs as much as reading a hundred lines. */
const CHECKED_EVERY = 1 << 16;

/**
 * Memory that this process may still allocate, in bytes. A container's page cache does not count as used, as it would
 * in `availableMemory`.
 */
export function freeMemory(): number {
  const limit = process.constrainedMemory();
  return Math.min(freemem(), limit > 0 ? limit - process.memoryUsage.rss() : Number.POSITIVE_INFINITY);
}

/**
 * Refuses a trace that does not fit into memory. It does so early, because the share of the file that has been read
 * predicts the total.
 */
export function memoryLimit(path: string, available: () => number) {
  let checked = 0;
  return (requests: number, keys: number, share: number): void => {
    if (requests < checked + CHECKED_EVERY) return;
    checked = requests;
    const expected = requests / share;
    const neededBytes = Math.max(expected * SORTED_BYTES, expected * DESCRIBED_BYTES + keys * DESCRIBED_KEY_BYTES);
    const freeBytes = available() + requests * READ_BYTES;
    if (neededBytes <= freeBytes) return;
    const found = `${twoDigits(expected / 1e6)} million requests need ${twoDigits(neededBytes / 1e9)} GB of memory, and ${twoDigits(freeBytes / 1e9)} GB are free`;
    throw new TrafficError(
      `trace ${path}: about ${found}; accepted: a part of it (--from and --until), or a file with a sample of its lines`,
    );
  };
}

function twoDigits(value: number): number {
  return Number(value.toPrecision(2));
}
