import type { TimeBuckets } from './buckets.ts';
import { Histogram, type SparseHistogram } from './histogram.ts';

/** With fewer samples the p99 would be the maximum. */
export const MIN_P99_SAMPLES = 100;

type BucketResults = Omit<IntervalRequestStats, 'latency'> & { readonly latency: SparseHistogram };

/** Results of client operations over several consecutive buckets. */
export interface IntervalRequestStats {
  readonly requests: number;
  /** Operations that failed or whose outcome is unknown. */
  readonly notOk: number;
  /** Latencies of the operations that ended `ok`. */
  readonly latency: Histogram;
}

/**
 * Latency histograms of every bucket, so that buckets with few samples can be merged: percentiles can't be averaged,
 * but histograms can be added.
 */
export class LatencyHistogramSeries {
  readonly #buckets: TimeBuckets;
  readonly #results: (BucketResults | undefined)[] = [];

  constructor(buckets: TimeBuckets) {
    this.#buckets = buckets;
  }

  /** Stores the results of bucket `index`, with a copy of the histogram. */
  closeBucket(index: number, requests: number, notOk: number, latency: Histogram): void {
    this.#results[index] = { requests, notOk, latency: latency.toSparse() };
  }

  /**
   * Merges consecutive buckets, starting at `from`, into spans of at least {@link MIN_P99_SAMPLES} requests. Each span
   * comes with the index of the next bucket. The last span may have fewer requests.
   */
  *spans(from: number): Generator<IntervalRequestStats & { readonly next: number }> {
    for (let next = from; next < this.#buckets.count;) {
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
