import { seconds } from '../../base/units.ts';
import type { NodeId } from '../../host.ts';
import { Check } from '../check.ts';

/** The numbers of repairs, moves and transfers that the metadata leader has not finished. */
export interface PendingDataMovement {
  readonly leader: NodeId;
  readonly repairs: number;
  readonly moves: number;
  readonly transfers: number;
}

/** A block on a data node that metadata does not know. */
export interface OrphanedBlock {
  readonly id: string;
  readonly partition: number;
  /** The time since the node stored the block, or found it at startup. */
  readonly ageMs: number;
}

/** The blocks that one running data node holds at the end of a run. */
export interface FinalNodeBlocks {
  readonly node: NodeId;
  readonly blocks: number;
  readonly unknown: readonly OrphanedBlock[];
  /** Whether the node has pending orders from metadata, which may still delete some of its blocks. */
  readonly hasOrders: boolean;
}

/** The unfinished repairs and moves, and the blocks on each node, at the end of a run. */
export interface LeftoverWorkAndBlocks {
  /** The metadata leader's unfinished work; undefined if no leader could be inspected. */
  readonly work: PendingDataMovement | undefined;
  /** The block inventories of the data nodes that could be compared with the leader's state. */
  readonly inventories: readonly FinalNodeBlocks[];
}

/** The deadlines for finishing repairs and moves and for deleting orphaned blocks, and what may excuse missing them. */
export interface LeftoversCheckContext {
  readonly nowMs: number;
  /** The time by which all repairs, moves and transfers had to be finished. */
  readonly workDueMs: number;
  /** Time of the last disturbance: a fault, traffic, an election, or a found orphan. */
  readonly disturbedMs: number;
  /** Why the check does not apply; undefined if it does. */
  readonly blocker: string | undefined;
  readonly canBeReached: (node: NodeId) => boolean;
}

/** Checks that repairs and moves finish, and that orphaned blocks are found and deleted (part of invariant I8). */
export class LeftoversCheck extends Check {
  readonly id = 'I8-leftovers';
  readonly statement: string;
  override readonly kind = 'liveness';
  readonly #orphanWithinMs: number;
  readonly #mostSuspectMs: number;
  /** The time until which each node was, or may remain, suspect. Metadata requests no inventory from a suspect node. */
  readonly #suspectUntilMs = new Map<NodeId, number>();
  #detail = '';
  #notJudged = 'the cluster was not inspected';

  /**
   * @param orphanWithinMs - The grace period of orphans, and the time to find them.
   * @param mostSuspectMs - The longest time for which metadata may hold a healthy node suspect.
   */
  constructor(orphanWithinMs: number, mostSuspectMs = 0) {
    super();
    this.#mostSuspectMs = mostSuspectMs;
    this.#orphanWithinMs = orphanWithinMs;
    this.statement = `Once the cluster had its time to heal no repair, move or transfer is open, and no data node holds a block older than ${seconds(orphanWithinMs)} that metadata knows nothing of.`;
  }

  onLiveness(node: NodeId, isSuspect: boolean, nowMs: number): void {
    const untilMs = this.#suspectUntilMs.get(node);
    if (isSuspect) this.#suspectUntilMs.set(node, nowMs + this.#mostSuspectMs);
    else if (untilMs !== undefined && untilMs > nowMs) this.#suspectUntilMs.set(node, nowMs);
  }

  close({ work, inventories }: LeftoverWorkAndBlocks, due: LeftoversCheckContext): void {
    if (work === undefined) {
      this.#notJudged = 'there was no metadata leader to inspect';
      return;
    }
    this.#closeWork(work, due);
    let blocks = 0;
    let young = 0;
    for (const inventory of inventories) {
      if (!due.canBeReached(inventory.node)) continue;
      blocks += inventory.blocks;
      young += this.#closeInventory(inventory, due);
    }
    this.#detail =
      `${blocks} blocks on ${inventories.length} nodes, ${young} ` +
      'of them unknown to metadata but not yet due for deletion';
  }

  protected details(): [string, string] {
    return [this.#detail, this.#notJudged];
  }

  #closeWork(
    { leader, repairs, moves, transfers }: PendingDataMovement,
    { nowMs, workDueMs, blocker }: LeftoversCheckContext,
  ): void {
    const open = `${repairs} repairs, ${moves} moves and ${transfers} transfers`;
    if (repairs + moves + transfers === 0) return this.tally.pass();
    if (blocker !== undefined) this.#notJudged = `${open} are open, but ${blocker}`;
    else if (nowMs < workDueMs) this.#notJudged = `${open} are open, but the run ended before they had to be done`;
    else
      this.tally.failAt(
        { timeMs: nowMs, node: leader, event: 'end of the run' },
        (at) => `${leader} has ${open} open; by ${at(workDueMs)} there had to be none`,
      );
  }

  /** Returns the number of unknown blocks that are not yet due for deletion. */
  #closeInventory(
    { node, blocks, unknown, hasOrders }: FinalNodeBlocks,
    { nowMs, disturbedMs, blocker }: LeftoversCheckContext,
  ): number {
    const calmSinceMs = Math.max(disturbedMs, this.#suspectUntilMs.get(node) ?? disturbedMs);
    const calm = blocker === undefined && nowMs - calmSinceMs > this.#orphanWithinMs && !hasOrders;
    const old = calm ? unknown.filter(({ ageMs }) => ageMs > this.#orphanWithinMs) : [];
    this.tally.pass(blocks - old.length);
    for (const { id, partition, ageMs } of old) {
      this.tally.failAt(
        { timeMs: nowMs, node, key: id, event: 'end of the run' },
        `${node} holds block ${id} of partition ${partition} for ${seconds(ageMs)}, and metadata knows nothing of it; ${seconds(this.#orphanWithinMs)} are accepted`,
      );
    }
    return unknown.length - old.length;
  }
}
