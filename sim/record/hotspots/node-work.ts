import { isReserved } from '../../algorithms/new-data/reserve.ts';
import { StreamSample, sumOf } from '../../base/collections.ts';
import type { Compacted } from '../../store/background-work.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { TimeBuckets } from '../buckets.ts';
import type { NodeInfo } from '../cluster/node-table.ts';
import { roundValue } from '../round.ts';
import type { BucketSpan } from '../schema.ts';
import { sumOver } from './peers.ts';

export type ServedEvent = Extract<StoreEvent, { kind: 'served' }>;

/** Facts about keys that the harness knows and the store does not. */
export interface KeyspaceInfo {
  /** How many neighbouring partitions make a range; absent if keys are hashed. */
  readonly rangeLength?: number | undefined;
  /** Whether a policy, and not its key, decides where a new block goes. */
  readonly placesNewData?: boolean;
  /** Returns the name of the load that requested a key, if the traffic has several loads. */
  tenantOf?(key: string, op: ServedEvent['op']): string | undefined;
}

export interface SampledNodeRequest {
  readonly bucket: number;
  readonly key: string;
  readonly partition: number;
  readonly tenant: string | undefined;
  readonly workMs: number;
  /** Whether the request is a write whose node a placement policy chose, regardless of its key. */
  readonly isPlaced: boolean;
}

/** Accounts for one data node's work, measured in the time that a healthy node would take for it. */
export class NodeWorkTracker {
  /** The work for clients' requests in each bucket. `copyMs` is the work for repairs and moves. */
  readonly clientMs: number[];
  readonly copyMs: number[];
  readonly compactionMs: number[];
  /**
   * The work for new data that a placement policy directed here: all writes, and reads of partitions that began empty.
   */
  readonly newDataMs: number[];
  /**
   * The extra time over cache hits that clients' reads would take if all of them missed. `missMs` is that of the actual
   * misses.
   */
  readonly diskReadMs: number[];
  readonly missMs: number[];
  readonly workMs: NonNullable<NodeInfo['workMs']>;
  readonly #sample: StreamSample<SampledNodeRequest>;
  readonly #keys: KeyspaceInfo;
  readonly #hasCache: boolean;

  constructor(
    { workMs = () => 1, cacheBytes = 0 }: NodeInfo,
    buckets: TimeBuckets,
    keys: KeyspaceInfo,
    sampleSize: number,
  ) {
    this.clientMs = buckets.zeros();
    this.copyMs = buckets.zeros();
    this.compactionMs = buckets.zeros();
    this.newDataMs = buckets.zeros();
    this.diskReadMs = buckets.zeros();
    this.missMs = buckets.zeros();
    this.#hasCache = cacheBytes > 0;
    this.workMs = workMs;
    this.#sample = new StreamSample(sampleSize);
    this.#keys = keys;
  }

  served({ op, key, partition, sizeBytes, isCached }: ServedEvent, bucket: number): void {
    const workMs = this.workMs(op, sizeBytes, isCached);
    if (this.#hasCache && op === 'read') {
      const diskMs = this.workMs(op, sizeBytes) - this.workMs(op, sizeBytes, true);
      this.diskReadMs[bucket] = (this.diskReadMs[bucket] ?? 0) + diskMs;
      if (!isCached) this.missMs[bucket] = (this.missMs[bucket] ?? 0) + diskMs;
    }
    this.clientMs[bucket] = (this.clientMs[bucket] ?? 0) + workMs;
    const { placesNewData = false } = this.#keys;
    const isPlaced = placesNewData && op === 'write';
    if (isPlaced || (placesNewData && isReserved(partition)))
      this.newDataMs[bucket] = (this.newDataMs[bucket] ?? 0) + workMs;
    if (this.#sample.takesNext())
      this.#sample.add({ bucket, key, partition, workMs, isPlaced, tenant: this.#keys.tenantOf?.(key, op) });
  }

  compacted({ readBytes, writtenBytes }: Compacted, bucket: number): void {
    // A segment is synced only once, so a compaction step is costed as a read of all its bytes, without a sync.
    const workMs = this.workMs('read', readBytes + writtenBytes);
    this.compactionMs[bucket] = (this.compactionMs[bucket] ?? 0) + workMs;
  }

  copied(op: ServedEvent['op'], sizeBytes: number, bucket: number): void {
    this.copyMs[bucket] = (this.copyMs[bucket] ?? 0) + this.workMs(op, sizeBytes);
  }

  /** Returns a function that gives a key's share of all work in a span, copying and compaction included. */
  keySharesIn(span: BucketSpan): (key: string) => number {
    const requests = this.sampledRequests(span);
    const workMsOf = (some: readonly SampledNodeRequest[]) => sumOf(some, ({ workMs }) => workMs);
    const clientMs = sumOver(this.clientMs, span);
    const clientShare = clientMs / (clientMs + sumOver(this.copyMs, span) + sumOver(this.compactionMs, span));
    return (key) =>
      roundValue((clientShare * workMsOf(requests.filter((each) => each.key === key))) / workMsOf(requests) || 0);
  }

  /**
   * Returns the sampled client requests of a span. Their work is scaled up to stand for the requests that were not
   * sampled.
   */
  sampledRequests({ from, to }: BucketSpan, only?: number): SampledNodeRequest[] {
    const { items, share } = this.#sample;
    return items
      .filter(({ bucket, partition }) => bucket >= from && bucket < to && partition === (only ?? partition))
      .map((item) => ({ ...item, workMs: item.workMs / share }));
  }
}
