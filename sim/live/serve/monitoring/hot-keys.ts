import { byName } from '../../../base/names.ts';
import { TopK } from '../../../record/cluster/top-k.ts';

export interface KeyRequestCount {
  /** `BUCKET/KEY` */
  readonly key: string;
  /**
   * The key's requests in the last minute. The count is never too high; among many keys it may be too low by a 256th of
   * all requests.
   */
  readonly requests: number;
}

const SLICE_MS = 5_000;
const SLICES = 12;
const COUNTERS = 256;

/** The most requested keys of the last minute, in bounded memory. */
export class HotKeys {
  readonly #slices = new Map<number, TopK>();

  add(key: string, nowMs: number): void {
    const number = Math.floor(nowMs / SLICE_MS);
    if (!this.#slices.has(number)) {
      this.#expire(nowMs);
      this.#slices.set(number, new TopK(COUNTERS));
    }
    this.#slices.get(number)?.add(key);
  }

  top(nowMs: number): KeyRequestCount[] {
    this.#expire(nowMs);
    const counters = [...this.#slices.values()].flatMap((slice) => slice.top(COUNTERS));
    return hottest(
      counters.map(({ key, weight, error }) => ({ key, requests: weight - error })),
      COUNTERS,
    );
  }

  #expire(nowMs: number): void {
    for (const number of this.#slices.keys()) if (number + SLICES <= nowMs / SLICE_MS) this.#slices.delete(number);
  }
}

/** Adds up the counts of each key. */
export function hottest(counts: readonly KeyRequestCount[], limit: number): KeyRequestCount[] {
  const sums = new Map<string, number>();
  for (const { key, requests } of counts) sums.set(key, (sums.get(key) ?? 0) + requests);
  return Array.from(sums, ([key, requests]) => ({ key, requests }))
    .sort((a, b) => b.requests - a.requests || byName(a.key, b.key))
    .slice(0, limit);
}
