import { type ClusterMap, quorumOf } from '../algorithms/cluster-map.ts';
import { changedPartitions } from '../algorithms/map-changes.ts';
import type { NodeId } from '../host.ts';
import type { StoreEvent } from '../store/events.ts';

type BlockAccepted = Extract<StoreEvent, { kind: 'block-accepted' }>;

/** A partition whose quorum has risen. */
interface Rise {
  /** The quorum before. */
  readonly from: number;
  /** The first epoch with the present quorum. */
  readonly epoch: number;
  /** When the quorum rose, or a block was last written by an earlier map. */
  lastMs: number;
}

/**
 * The number of replicas that every acknowledged block of a partition is sure to be on. It falls with the partition's
 * write quorum at once. It rises later than the quorum, when the blocks of the lower one have been copied.
 */
export class GuaranteedCopies {
  readonly #firstQuorum: number;
  readonly #lagMs: () => number;
  /** By partition; empty until the number of copies changes. */
  readonly #copies: number[] = [];
  readonly #rises = new Map<number, Rise>();
  /** The partitions that guarantee fewer copies than their quorum. */
  readonly #behind = new Set<number>();
  /** The blocks that a transfer is about to store, each as node and id. */
  readonly #arriving = new Set<string>();
  #map: ClusterMap | undefined;
  #interruptedMs = Number.NEGATIVE_INFINITY;

  /** @param lagMs - The longest time from the write of a block until a leader reports the replicas that lack it. */
  constructor(firstQuorum: number, lagMs: () => number) {
    this.#firstQuorum = firstQuorum;
    this.#lagMs = lagMs;
  }

  of(partition: number): number {
    return this.#copies[partition] ?? this.#firstQuorum;
  }

  onMap(map: ClusterMap, nowMs: number): void {
    const before = this.#map;
    this.#map = map;
    for (const partition of partitionsToReview(before, map)) {
      const quorum = this.#quorumIn(map, partition);
      if (quorum === this.#quorumIn(before, partition)) continue;
      const copies = Math.min(this.of(partition), quorum);
      this.#copies[partition] = copies;
      if (copies < quorum) {
        this.#rises.set(partition, { from: copies, epoch: map.epoch, lastMs: nowMs });
        this.#behind.add(partition);
      } else {
        this.#rises.delete(partition);
        this.#behind.delete(partition);
      }
    }
  }

  onCopied(node: NodeId, id: string): void {
    if (this.#map?.quorums !== undefined) this.#arriving.add(`${node} ${id}`);
  }

  /** A gateway with an old map still writes with the old quorum. The epoch of a transfer's copy says nothing. */
  onStored(node: NodeId, { partition, id, writerEpoch }: BlockAccepted, nowMs: number): void {
    const isCopy = this.#arriving.size > 0 && this.#arriving.delete(`${node} ${id}`);
    const rise = this.#rises.get(partition);
    if (isCopy || rise === undefined || writerEpoch >= rise.epoch) return;
    rise.lastMs = nowMs;
    this.#copies[partition] = rise.from;
    this.#behind.add(partition);
  }

  /** After an election or a pause, commits and reports may be overdue. */
  onInterrupted(nowMs: number): void {
    this.#interruptedMs = nowMs;
  }

  /** The partitions whose blocks are now all on as many replicas as their quorum. Ask only while metadata has a leader. */
  caughtUp(isComplete: (partition: number, node: NodeId) => boolean, nowMs: number): number[] {
    if (this.#behind.size === 0) return [];
    const settledMs = nowMs - this.#lagMs();
    if (this.#interruptedMs > settledMs) return [];
    return [...this.#behind].filter((partition) => {
      if ((this.#rises.get(partition)?.lastMs ?? nowMs) > settledMs) return false;
      const complete = this.#map?.partitions[partition]?.replicas.filter((node) => isComplete(partition, node)) ?? [];
      return complete.length >= this.#quorumIn(this.#map, partition);
    });
  }

  raise(partition: number): void {
    this.#copies[partition] = this.#quorumIn(this.#map, partition);
    this.#behind.delete(partition);
  }

  #quorumIn(map: ClusterMap | undefined, partition: number): number {
    const entry = map?.partitions[partition];
    return (map && entry && quorumOf(map, entry)) ?? this.#firstQuorum;
  }
}

/** The partitions whose quorum or number of owners may differ between two maps. None if N and W have never changed. */
export function partitionsToReview(before: ClusterMap | undefined, map: ClusterMap): Iterable<number> {
  if (map.quorums === undefined) return [];
  const isSameOrder = before?.quorums === map.quorums && before.replication === map.replication;
  return isSameOrder ? changedPartitions(before.partitions, map.partitions) : map.partitions.keys();
}
