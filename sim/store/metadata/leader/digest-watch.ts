import type { NodeId } from '../../../host.ts';
import type { Heartbeat } from '../../messages/node.ts';
import { type Partition, shardDigest } from '../state/partition.ts';
import type { MetadataState } from '../state/state.ts';
import type { Collector } from './collector.ts';

/**
 * Compares the digests in heartbeats with what the state expects, in one step for each partition. Writes under way
 * make any digest differ for a moment, so what counts is for how long one has differed at every beat.
 */
export class DigestWatch {
  readonly #state: MetadataState;
  readonly #collector: Collector;
  /** The time since which a reported digest has differed from the expected one, by node and partition. */
  readonly #differsSince = new Map<NodeId, Map<number, number>>();
  /** By node: the partitions that its last heartbeat listed. */
  readonly #reported = new Map<NodeId, ReadonlySet<number>>();

  constructor(state: MetadataState, collector: Collector) {
    this.#state = state;
    this.#collector = collector;
  }

  /** Called after a heartbeat's reports were applied. */
  onBeat({ id, digests }: Heartbeat, nowMs: number): void {
    if (digests === undefined) return;
    const before = this.#reported.get(id);
    const isSame = before?.size === digests.length && digests.every(({ 0: number }) => before.has(number));
    const reported = isSame ? before : new Set(digests.map(({ 0: number }) => number));
    for (const { 0: number, 1: digest } of digests) this.#compare(id, number, digest, nowMs);
    for (const number of this.#differsSince.get(id)?.keys() ?? []) {
      if (!reported.has(number)) this.#compare(id, number, 0, nowMs);
    }
    this.#reported.set(id, reported);
  }

  /**
   * Finds partitions that a node does not report. Heartbeats list only partitions with blocks, so the node has none of
   * them.
   */
  compareUnreported(nowMs: number): void {
    if (this.#reported.size === 0) return;
    for (const partition of this.#state.partitions) {
      // Most partitions of a new cluster are empty. One that has just become empty is compared at the next heartbeat.
      if (partition.blocks.size + partition.garbage.size === 0) continue;
      for (const node of partition.holders()) {
        const reported = this.#reported.get(node);
        if (reported?.has(partition.number) === false) this.#compare(node, partition.number, 0, nowMs);
      }
    }
  }

  /** Partitions of a node that have differed since before `beforeMs`, the first to differ first. */
  *persistent(node: NodeId, beforeMs: number): Generator<number, void> {
    for (const [partition, sinceMs] of this.#differsSince.get(node) ?? []) if (sinceMs <= beforeMs) yield partition;
  }

  /** Whether the node's last heartbeat showed the partition as expected. */
  agrees(node: NodeId, partition: Partition): boolean {
    const reported = this.#reported.get(node);
    if (reported?.has(partition.number) === false) return this.#matches(partition, node, 0);
    return reported !== undefined && this.#differsSince.get(node)?.has(partition.number) !== true;
  }

  /** The node has a new process. */
  forget(node: NodeId): void {
    this.#differsSince.delete(node);
    this.#reported.delete(node);
  }

  #compare(node: NodeId, number: number, digest: number, nowMs: number): void {
    const partition = this.#state.partition(number);
    if (partition === undefined) return;
    let differs = this.#differsSince.get(node);
    if (this.#matches(partition, node, digest) || partition.dropping.has(node)) {
      differs?.delete(number);
      return;
    }
    if (differs === undefined) {
      differs = new Map();
      this.#differsSince.set(node, differs);
    }
    if (!differs.has(number)) differs.set(number, nowMs);
  }

  #matches(partition: Partition, node: NodeId, digest: number): boolean {
    let expected = partition.expectedDigest(node);
    if (digest === expected) return true;
    if (!this.#collector.hasConfirmations || !partition.isHolder(node)) return false;
    const position = partition.positionOf(node);
    for (const garbage of partition.garbage.values()) {
      if (garbage.sinceMs > this.#collector.orderedUpToMs) break;
      if (this.#collector.hasConfirmed(node, garbage.id)) expected = (expected ^ shardDigest(garbage, position)) >>> 0;
    }
    return digest === expected;
  }
}
