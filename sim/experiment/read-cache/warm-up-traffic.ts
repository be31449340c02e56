import type { RandomStream } from '../../host.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { Streams, TrafficRequest, TrafficSource } from '../../traffic/request.ts';

/**
 * The loads' rates are measured over the first second, or over the time that this many requests take if that is longer.
 */
const COUNTED_REQUESTS = 500;

/**
 * An endless stream of the traffic as it is at time 0, which stands for the requests that caches served before the
 * trial. Later phases and drift are left out. It is for generated traffic: a log has its own first part.
 */
export class CacheWarmUpTraffic {
  readonly requestsPerMs: number;
  readonly #plan: TrafficPlan;
  readonly #streams: Streams;
  readonly #choice: RandomStream;
  readonly #sources: TrafficSource[];
  /** Each load's number of requests in the measured period. */
  readonly #counts: readonly number[];
  readonly #total: number;

  /**
   * @param streams - Must differ from the trial's streams, or the caches would know the trial's requests in advance.
   */
  constructor(plan: TrafficPlan, streams: Streams) {
    this.#plan = plan;
    this.#streams = streams;
    this.#choice = streams('loads');
    const { durationMs, expectedRequests } = plan;
    let spanMs = Math.min(durationMs, Math.max(1_000, (COUNTED_REQUESTS * durationMs) / expectedRequests));
    let counts = this.#countsWithin(spanMs);
    if (counts.every((count) => count === 0)) {
      spanMs = durationMs;
      counts = this.#countsWithin(spanMs);
    }
    this.#counts = counts;
    this.#total = counts.reduce((sum, count) => sum + count, 0);
    this.requestsPerMs = this.#total / spanMs;
    this.#sources = plan.loads(streams).map(({ source }) => source);
  }

  /** Draws the next request from a load chosen by its rate; undefined only if the traffic has no request at all. */
  next(): TrafficRequest | undefined {
    let drawn = this.#choice.next() * this.#total;
    const load = this.#counts.findIndex((count) => {
      drawn -= count;
      return drawn < 0;
    });
    const request = this.#sources[load]?.next(0);
    if (request !== undefined) return request;
    const again = this.#plan.loads(this.#streams)[load]?.source;
    if (again !== undefined) this.#sources[load] = again;
    return again?.next(0);
  }

  #countsWithin(spanMs: number): number[] {
    return this.#plan.loads(this.#streams).map(({ source }) => {
      let count = 0;
      while ((source.next()?.atMs ?? Number.POSITIVE_INFINITY) < spanMs) count++;
      return count;
    });
  }
}
