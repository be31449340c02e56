import type { Buckets } from './buckets.ts';
import { Histogram, type SparseHistogram } from './histogram.ts';

/** With fewer samples the p99 would be the maximum. */
export const MIN_P99_SAMPLES = 100;

type BucketResults = Omit<SpanResults, 'latency'> & { readonly latency: SparseHistogram };

/** Results of client operations over several consecutive buckets. */
export interface SpanResults {
  readonly requests: number;
  /** Failed, or of unknown outcome. */
  readonly notOk: number;
  /** Only operations that ended `ok` count. */
  readonly latency: Histogram;
}

/**
 * Latency histograms of every bucket, so that buckets with few samples can be merged: percentiles can't be averaged,
 * but histograms can be added.
 */
export class LatencyTrack {
  readonly #buckets: Buckets;
  readonly #results: (BucketResults | undefined)[] = [];

  constructor(buckets: Buckets) {
    this.#buckets = buckets;
  }

  /** Takes the results of bucket `index`. Copies `latency`. */
  closeBucket(index: number, requests: number, notOk: number, latency: Histogram): void {
    this.#results[index] = { requests, notOk, latency: latency.toSparse() };
  }

  /**
   * Cuts the buckets from `from` on into spans of at least {@link MIN_P99_SAMPLES} requests each. Yields them in order,
   * each with the index of the next bucket; the last one may be short of requests.
   */
  *spans(from: number): Generator<SpanResults & { readonly next: number }> {
    for (let next = from; next < this.#buckets.count; ) {
      const span = { requests: 0, notOk: 0, latency: new Histogram() };
      while (span.requests < MIN_P99_SAMPLES && next < this.#buckets.count) {
        const results = this.#results[next++];
        if (results === undefined) continue;
        span.requests += results.requests;
        span.notOk += results.notOk;
        span.latency.addSparse(results.latency);
      }
      yield { ...span, next };
    }
  }
}
