import type { Extent, ReadCache } from '../../simulator/disk/read-cache.ts';
import type { SimulatedNode } from '../../simulator/node.ts';
import { meanOf } from '../../simulator/queueing/sampler.ts';
import type { DataNode } from '../../store/datanode/data-node.ts';
import { serviceTimeEstimator } from '../cluster/work.ts';
import type { WarmUpNodeLoad } from './warm-up-gateway.ts';

/** The longest modelled disk queue, since gateways give up on a disk with a longer one. */
const MAX_BACKLOG_MS = 1_000;

/** An object that the store lacks, since the run never reads it. It takes room in a cache all the same. */
interface Unstored {
  readonly key: string;
  readonly chargedBytes: number;
  readonly requestBytes: number;
}

/** A simplified data node for warming caches: the real cache in front of one disk queue. */
export class WarmUpNode implements WarmUpNodeLoad {
  inFlight = 0;
  serviceMs = 0;
  /** Requests before this time leave the cache as it is. */
  cachesFromMs = -Infinity;
  readonly cache: ReadCache | undefined;
  readonly zone: string;
  readonly #workMs: ReturnType<typeof serviceTimeEstimator>;
  readonly #seekMs: number;
  readonly #scrubBytesPerMs: number;
  /** The blocks that the node's scrub reads, in a loop. */
  readonly #scrubbed: readonly Extent[];
  #scrubPosition = 0;
  #scrubbedBytes = 0;
  #freeAtMs = 0;

  constructor({ spec, disk }: SimulatedNode, process: DataNode) {
    this.#scrubBytesPerMs = disk.cache === undefined || disk.cache.isUnderLog ? 0 : process.scrubBytesPerS / 1_000;
    const blocks = this.#scrubBytesPerMs > 0 ? [...process.inventory()] : [];
    this.#scrubbed = blocks.flatMap((block) => process.locate(block) ?? []);
    this.cache = disk.cache;
    this.zone = spec.zone;
    this.#workMs = serviceTimeEstimator(spec);
    this.#seekMs = meanOf(spec.disk.seekMs);
  }

  /** Reads a block through the cache, and stores the read's latency in {@link serviceMs}. */
  read(block: Extent | Unstored, nowMs: number, hasQueue: boolean): void {
    this.#scrubUntil(nowMs);
    const isInstant = nowMs < this.cachesFromMs || this.#readThroughCache(block) || !hasQueue;
    const workMs = this.#workMs('read', block.chargedBytes, isInstant);
    this.serviceMs = isInstant ? workMs : this.#enqueue(workMs, nowMs) + Math.max(workMs, this.#seekMs);
  }

  /** @param block - For a stored block, the location of the version that the write replaces. */
  write(block: Extent | Unstored, nowMs: number, hasQueue: boolean): void {
    if (nowMs < this.cachesFromMs) return;
    if ('file' in block) this.cache?.supersede(block);
    else if (this.cache?.takes(block.requestBytes)) this.cache.lru.supersede(block.key, block.chargedBytes);
    if (hasQueue) this.#enqueue(this.#workMs('write', block.chargedBytes), nowMs);
  }

  /** Returns whether the read was a hit. */
  #readThroughCache(block: Extent | Unstored): boolean {
    const { cache } = this;
    if (cache === undefined) return false;
    if ('file' in block ? cache.serves(block) : cache.lru.use(block.key)) return true;
    if ('file' in block) cache.admit(block);
    else if (cache.takes(block.requestBytes)) cache.lru.add(block.key, block.chargedBytes);
    return false;
  }

  #scrubUntil(nowMs: number): void {
    const dueBytes = this.#scrubBytesPerMs * nowMs;
    // The scrub advances by at most one pass between two reads, since a second pass would leave the same cache.
    for (let left = this.#scrubbed.length; left > 0 && this.#scrubbedBytes < dueBytes; left--) {
      const extent = this.#scrubbed[this.#scrubPosition++ % this.#scrubbed.length];
      if (extent === undefined) return;
      this.cache?.admit(extent);
      this.#scrubbedBytes += extent.chargedBytes;
    }
    this.#scrubbedBytes = Math.max(this.#scrubbedBytes, dueBytes);
  }

  /** Adds work to the disk's queue, and returns how long it has to wait. */
  #enqueue(workMs: number, nowMs: number): number {
    const waitMs = Math.min(MAX_BACKLOG_MS, Math.max(0, this.#freeAtMs - nowMs));
    this.#freeAtMs = nowMs + waitMs + workMs;
    return waitMs;
  }
}
