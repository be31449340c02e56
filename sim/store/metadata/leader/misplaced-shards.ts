import { byName } from '../../../base/names.ts';
import type { NodeId } from '../../../host.ts';
import type { BlockRef } from '../../model.ts';
import type { Partition } from '../state/partition.ts';
import type { MetadataState } from '../state/state.ts';

/** Blocks that a node can be given with the help of misplaced shards, and the position that each source has of them. */
export interface Salvage {
  readonly blocks: readonly BlockRef[];
  readonly positions: ReadonlyMap<NodeId, number>;
}

/**
 * The shards that holders have of a position other than their own, as on an old disk that was put back after its node
 * had taken another position. The state counts these blocks as missing there, but repairs can read the shards. The
 * node's digest differs for as long as it has them, so a new leader finds them again in an inventory. A node that is no
 * holder has no position, so all its shards or copies are misplaced.
 */
export class MisplacedShards {
  readonly #state: MetadataState;
  /** By partition, node and block: the position of the shard. */
  readonly #found = new Map<Partition, Map<NodeId, ReadonlyMap<string, number>>>();

  constructor(state: MetadataState) {
    this.#state = state;
  }

  /** Replaces what is known of a node's copy. */
  set(partition: Partition, node: NodeId, positions: ReadonlyMap<string, number>): void {
    const byNode = this.#found.get(partition) ?? new Map<NodeId, ReadonlyMap<string, number>>();
    this.#found.set(partition, byNode.set(node, positions));
  }

  forget(node: NodeId, isOutdated: (partition: Partition) => boolean = () => true): void {
    for (const [partition, byNode] of this.#found) {
      if (byNode.has(node) && isOutdated(partition)) byNode.delete(node);
      if (byNode.size === 0) this.#found.delete(partition);
    }
  }

  /** Whether the node's misplaced shards are known, and each is on a live owner of its position too. */
  areSpare(partition: Partition, node: NodeId): boolean {
    const positions = this.#found.get(partition)?.get(node);
    const isOnOwners = ([id, position]: [string, number]) =>
      partition.replicas
        .filter((owner) => partition.positionOf(owner) === position)
        .every((owner) => this.#state.nodes.get(owner)?.liveness !== 'down' && !partition.lacks(owner, id));
    return positions !== undefined && [...positions].every(isOnOwners);
  }

  /**
   * Whether the node's own shard would overwrite a misplaced one that the block may need: all shards of a block have
   * one id, and fewer than k other holders have theirs.
   */
  wouldOverwrite(partition: Partition, node: NodeId, id: string): boolean {
    if (this.#misplacedAt(partition, node, id) === undefined) return false;
    const having = this.#liveHolders(partition).filter((other) => !partition.lacks(other, id));
    return partition.distinct(having).length < this.#state.code.dataShards;
  }

  /** Undefined if misplaced shards help with none of the blocks that `to` lacks. */
  salvageFor(partition: Partition, to: NodeId): Salvage | undefined {
    const byNode = this.#found.get(partition);
    if (byNode === undefined || !this.#state.code.striped) return undefined;
    const ids = new Set([...byNode.values()].flatMap((positions) => [...positions.keys()]));
    const blocks: BlockRef[] = [];
    let positions: ReadonlyMap<NodeId, number> | undefined;
    for (const id of [...ids].sort(byName)) {
      const block = partition.blocks.get(id);
      if (block === undefined || !partition.lacks(to, id)) continue;
      const shards = this.#shardsOf(partition, id);
      if (!this.#mayReceive(partition, to, id, shards)) continue;
      shards.delete(to);
      // An order names one position for each source, so blocks that lie otherwise wait for the next round.
      positions ??= shards;
      if ([...positions].every(([node, position]) => shards.get(node) === position)) blocks.push(block);
    }
    return positions && { blocks, positions };
  }

  /**
   * The other nodes must have k shards. Nodes with misplaced shards of one block take turns, or each could overwrite a
   * shard that the other still needs.
   */
  #mayReceive(partition: Partition, to: NodeId, id: string, shards: ReadonlyMap<NodeId, number>): boolean {
    const isDispensable = (node: NodeId) =>
      new Set([...shards].flatMap(([other, position]) => (other === node ? [] : position))).size >=
      this.#state.code.dataShards;
    if (!shards.has(to)) return isDispensable(to);
    const waiting = [...partition.replicas, ...partition.joining].filter(
      (node) => shards.has(node) && partition.lacks(node, id),
    );
    return waiting.find(isDispensable) === to;
  }

  /** The position of the shard that each live holder really has. */
  #shardsOf(partition: Partition, id: string): Map<NodeId, number> {
    const shards = new Map<NodeId, number>();
    for (const node of this.#liveHolders(partition)) {
      const position = partition.lacks(node, id) ? this.#misplacedAt(partition, node, id) : partition.positionOf(node);
      if (position !== undefined) shards.set(node, position);
    }
    return shards;
  }

  #misplacedAt(partition: Partition, node: NodeId, id: string): number | undefined {
    const position = this.#found.get(partition)?.get(node)?.get(id);
    // A stray copy's node may have become a holder of that very position.
    return position === partition.positionOf(node) ? undefined : position;
  }

  #liveHolders(partition: Partition): NodeId[] {
    return partition.holders().filter((node) => this.#state.nodes.isUp(node));
  }
}
