import type { NodeId } from '../../../host.ts';
import { blockDigest } from '../../messages/block-digest.ts';
import type { Heartbeat } from '../../messages/node.ts';
import type { Partition } from '../state/partition.ts';
import type { MetadataState } from '../state/state.ts';

/** Looks up whether a node has confirmed the deletion of garbage. */
export interface Confirmations {
  hasConfirmed(node: NodeId, id: string): boolean;
}

/**
 * Compares the digests that ride on heartbeats with what the state expects, in one step for each partition. Writes under way
 * make any digest differ for a moment, so what counts is for how long one has differed at every beat.
 */
export class DigestWatch {
  readonly #state: MetadataState;
  readonly #confirmations: Confirmations;
  /** By node and partition, since when it differs. */
  readonly #differsSince = new Map<NodeId, Map<number, number>>();
  /** By node, the partitions of which its last beat said that it has blocks. */
  readonly #reported = new Map<NodeId, ReadonlySet<number>>();

  constructor(state: MetadataState, confirmations: Confirmations) {
    this.#state = state;
    this.#confirmations = confirmations;
  }

  /** Called after a heartbeat's reports were applied. */
  onBeat({ id, digests }: Heartbeat, nowMs: number): void {
    const reported = new Set<number>();
    for (const [number, digest] of digests) {
      reported.add(number);
      this.#compare(id, number, digest, nowMs);
    }
    for (const number of this.#differsSince.get(id)?.keys() ?? []) {
      if (!reported.has(number)) this.#compare(id, number, 0, nowMs);
    }
    this.#reported.set(id, reported);
  }

  /** Finds partitions that a node does not report. Heartbeats list only partitions with blocks, so the node has none of them. */
  lookForAbsent(nowMs: number): void {
    for (const partition of this.#state.partitions) {
      for (const node of partition.holders()) {
        const reported = this.#reported.get(node);
        if (reported !== undefined && !reported.has(partition.number)) this.#compare(node, partition.number, 0, nowMs);
      }
    }
  }

  /** Partitions of a node that have differed since before `beforeMs`, the first to differ first. */
  *persistent(node: NodeId, beforeMs: number): Generator<number, void> {
    for (const [partition, sinceMs] of this.#differsSince.get(node) ?? []) if (sinceMs <= beforeMs) yield partition;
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
    if (this.#fits(partition, node, digest) || partition.dropping.has(node)) {
      differs?.delete(number);
      return;
    }
    if (differs === undefined) {
      differs = new Map();
      this.#differsSince.set(node, differs);
    }
    if (!differs.has(number)) differs.set(number, nowMs);
  }

  #fits(partition: Partition, node: NodeId, digest: number): boolean {
    let expected = partition.expectedDigest(node);
    if (digest === expected) return true;
    if (partition.garbage.size === 0 || !partition.isHolder(node)) return false;
    for (const { id, checksum } of partition.garbage.values()) {
      if (this.#confirmations.hasConfirmed(node, id)) expected = (expected ^ blockDigest(id, checksum)) >>> 0;
    }
    return digest === expected;
  }
}
