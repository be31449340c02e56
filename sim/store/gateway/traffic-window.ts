import { lowerMedian } from '../../base/collections.ts';
/** What an attempt says about its data node: `fault`, `success` (the node answered as it should), or `nothing`. */
export type AttemptVerdict = 'success' | 'fault' | 'nothing';

/** Reads whose latency is remembered: enough for a median, few enough that a backend's fit in a few cache lines. */
const REMEMBERED = 32;

/** What one backend did since the last report. An attempt allocates nothing. */
export class TrafficWindow {
  attempts = 0;
  failures = 0;
  timeouts = 0;
  #reads = 0;
  /** The latencies of the latest successful reads, in ms. */
  readonly #latencies: number[] = new Array<number>(REMEMBERED).fill(0.5);

  /** A read succeeded. */
  addRead(latencyMs: number): void {
    this.#latencies[this.#reads & (REMEMBERED - 1)] = latencyMs;
    this.#reads += 1;
  }

  /** Median latency of the latest successful reads; undefined if there were none. */
  get medianMs(): number | undefined {
    return lowerMedian(this.#latencies.slice(0, this.#reads));
  }

  clear(): void {
    this.attempts = 0;
    this.failures = 0;
    this.timeouts = 0;
    this.#reads = 0;
  }
}
