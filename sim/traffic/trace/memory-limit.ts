import { freemem } from 'node:os';
import { TrafficError } from '../traffic-error.ts';

/** Memory per request while a trace is read, and the peak while it is sorted. */
const READ_BYTES = 25;
const SORTED_BYTES = 38;
/** Peak memory per request and per key while a trace is described or fitted, without the names of keys, which are allocated before. */
const DESCRIBED_BYTES = 33;
const DESCRIBED_KEY_BYTES = 50;
/** Querying free memory costs as much as reading a hundred lines. */
const CHECKED_EVERY = 1 << 16;

/** Memory that this process may still allocate, in bytes. A container's page cache does not count as used, as it would in `availableMemory`. */
export function freeMemory(): number {
  const limit = process.constrainedMemory();
  return Math.min(freemem(), limit > 0 ? limit - process.memoryUsage.rss() : Number.POSITIVE_INFINITY);
}

/** Refuses a trace that does not fit into memory. It does so early: the share of the file that has been read predicts the total. */
export class MemoryLimit {
  readonly #path: string;
  readonly #freeBytes: () => number;
  #checked = 0;

  constructor(path: string, freeBytes: () => number) {
    this.#path = path;
    this.#freeBytes = freeBytes;
  }

  /**
   * @param share of the kept requests that has been read, as estimated
   * @throws TrafficError if there is no room for all of them
   */
  check(requests: number, keys: number, share: number): void {
    if (requests < this.#checked + CHECKED_EVERY) return;
    this.#checked = requests;
    const expected = requests / share;
    const neededBytes = Math.max(expected * SORTED_BYTES, expected * DESCRIBED_BYTES + keys * DESCRIBED_KEY_BYTES);
    const freeBytes = this.#freeBytes() + requests * READ_BYTES;
    if (neededBytes <= freeBytes) return;
    const found = `${inMillions(expected)} million requests need ${inGigabytes(neededBytes)} GB of memory, and ${inGigabytes(freeBytes)} GB are free`;
    throw new TrafficError(
      `trace ${this.#path}: about ${found}; accepted: a part of it (--from and --until), or a file with a sample of its lines`,
    );
  }
}

function inMillions(count: number): string {
  return String(Number((count / 1e6).toPrecision(2)));
}

function inGigabytes(bytes: number): string {
  return String(Number((bytes / 1e9).toPrecision(2)));
}
