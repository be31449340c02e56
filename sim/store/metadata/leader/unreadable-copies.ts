import { shardBytes } from '../../../algorithms/codes/code.ts';
import type { NodeId } from '../../../host.ts';
import type { Heartbeat } from '../../messages/node.ts';
import type { BlockRef } from '../../model.ts';
import type { Partition } from '../state/partition.ts';
import type { MetadataState } from '../state/state.ts';

/** The blocks of one replica that its disk cannot read. */
interface UnreadableBlocks {
  readonly sinceMs: number;
  readonly ids: Set<string>;
}

/**
 * The copies that data nodes have long been unable to read, and that a repair should write anew. Their bytes may be
 * intact, so the state does not list them as missing: no block counts as lost and no copy is dropped because of them.
 * A node repeats its report while the reads fail, so a new leader learns of them again.
 */
export class UnreadableCopies {
  readonly #state: MetadataState;
  readonly #byPartition = new Map<Partition, Map<NodeId, UnreadableBlocks>>();

  constructor(state: MetadataState) {
    this.#state = state;
  }

  onBeat({ id: node, unreadable = [], transfers }: Heartbeat, nowMs: number): void {
    for (const { partition: number, verified } of transfers) {
      const partition = this.#state.partitions[number];
      if (partition !== undefined) this.#forget(partition, node, verified);
    }
    for (const { id, partition: number } of unreadable) {
      const partition = this.#state.partitions[number];
      if (partition === undefined || !this.#isReplaceable(partition, node, id)) continue;
      const byNode = this.#byPartition.get(partition) ?? new Map<NodeId, UnreadableBlocks>();
      const blocks = byNode.get(node) ?? { sinceMs: nowMs, ids: new Set() };
      blocks.ids.add(id);
      this.#byPartition.set(partition, byNode.set(node, blocks));
    }
  }

  /** The partitions with such copies. Those on nodes that are no longer owners are forgotten here. */
  partitions(): Partition[] {
    for (const [partition, byNode] of this.#byPartition) {
      for (const [node, { ids }] of byNode) if (!partition.replicas.includes(node)) this.#forget(partition, node, ids);
    }
    return [...this.#byPartition.keys()];
  }

  /** Since when the replica has had such copies; undefined if it has none. */
  sinceMs(partition: Partition, node: NodeId): number | undefined {
    return this.#byPartition.get(partition)?.get(node)?.sinceMs;
  }

  has(partition: Partition, node: NodeId, id: string): boolean {
    return this.#byPartition.get(partition)?.get(node)?.ids.has(id) === true;
  }

  bytesOn(partition: Partition, node: NodeId): number {
    const blocks = this.replaceable(partition, node);
    return blocks.reduce((sum, { sizeBytes }) => sum + shardBytes(this.#state.code, sizeBytes), 0);
  }

  /** The replica's copies that live nodes can replace now. The others stay as they are, and are forgotten here. */
  replaceable(partition: Partition, node: NodeId): BlockRef[] {
    const ids = this.#byPartition.get(partition)?.get(node)?.ids;
    if (ids === undefined) return [];
    const irreplaceable = [...ids].filter((id) => !this.#isReplaceable(partition, node, id));
    this.#forget(partition, node, irreplaceable);
    return [...ids].flatMap((id) => partition.blocks.get(id) ?? []);
  }

  #isReplaceable(partition: Partition, node: NodeId, id: string): boolean {
    // A copy that is missing is repaired anyway.
    if (!partition.blocks.has(id) || partition.lacks(node, id)) return false;
    const others = partition.holders().filter((other) => other !== node && this.#state.nodes.isUp(other));
    return partition.canSupply(node, id, others);
  }

  #forget(partition: Partition, node: NodeId, ids: Iterable<string>): void {
    const byNode = this.#byPartition.get(partition);
    const blocks = byNode?.get(node);
    if (byNode === undefined || blocks === undefined) return;
    for (const id of ids) blocks.ids.delete(id);
    if (blocks.ids.size === 0) byNode.delete(node);
    if (byNode.size === 0) this.#byPartition.delete(partition);
  }
}
