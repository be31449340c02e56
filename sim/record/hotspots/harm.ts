import type { StoreEvent } from '../../store/events.ts';
import type { TimeBuckets } from '../buckets.ts';
import { roundValue } from '../round.ts';
import { type BucketSpan, DEFAULT_HOTSPOT_SLOW_MS, type HotspotHarm, type RunRecord } from '../schema.ts';

/** A node's id, a partition's number, or null for the whole cluster. */
type HarmScope = string | number | null;

/** Counts the requests to data nodes that were slow or failed, by where they went and when they were sent. */
export class HarmedNodeRequestCounter {
  readonly #scenario: RunRecord['scenario'];
  readonly #buckets: TimeBuckets;
  readonly #counts = new Map<HarmScope, Map<number, number>>();
  #total = 0;

  constructor(scenario: RunRecord['scenario'], buckets: TimeBuckets) {
    this.#scenario = scenario;
    this.#buckets = buckets;
  }

  add({ backend, partition, outcome, latencyMs }: Extract<StoreEvent, { kind: 'attempt' }>, nowMs: number): void {
    const { hotspot, warmupMs, durationMs } = this.#scenario;
    if (latencyMs <= (hotspot.slowMs ?? DEFAULT_HOTSPOT_SLOW_MS) && outcome !== 'failed' && outcome !== 'timeout')
      return;
    const sentMs = nowMs - latencyMs;
    if (sentMs < warmupMs || sentMs >= durationMs) return;
    this.#total++;
    const bucket = this.#buckets.at(sentMs);
    for (const place of [backend, partition, null]) {
      const counts = this.#counts.get(place) ?? new Map<number, number>();
      this.#counts.set(place, counts.set(bucket, (counts.get(bucket) ?? 0) + 1));
    }
  }

  at(place: HarmScope, { from, to }: BucketSpan): HotspotHarm {
    let requests = 0;
    for (const [bucket, count] of this.#counts.get(place) ?? []) if (bucket >= from && bucket < to) requests += count;
    return { requests, share: roundValue(requests / Math.max(1, this.#total)) };
  }
}
