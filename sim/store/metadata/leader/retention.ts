import type { NodeId } from '../../../host.ts';
import type { Heartbeat } from '../../messages/node.ts';
import type { PartitionCopy } from '../state/commands.ts';
import type { Partition } from '../state/partition.ts';
import type { DigestWatch } from './digest-watch.ts';
import type { Leader } from './leader.ts';

interface Review {
  readonly incarnation: number;
  /** Until then, an upload may still commit a block that the node stored before its start. */
  readonly fromMs: number;
  /** The partitions not yet seen safe. Each counts by itself: under writes, they never all agree at one heartbeat. */
  partitions: readonly number[];
}

/**
 * Decides when a node may give up the segments in which its start met bad sectors. The node cannot know which blocks
 * those hide, so every partition must be shown not to need them.
 */
export class Retention {
  readonly #leader: Leader;
  readonly #watch: DigestWatch;
  /** Of the nodes whose last heartbeat reported retained segments. */
  readonly #reviews = new Map<NodeId, Review>();

  constructor(leader: Leader, watch: DigestWatch) {
    this.#leader = leader;
    this.#watch = watch;
  }

  /** Called after the heartbeat's digests were compared. */
  mayRelease({ id, incarnation, retainsSegments }: Heartbeat): boolean {
    if (!retainsSegments) {
      this.#reviews.delete(id);
      return false;
    }
    const { state, clock, settings } = this.#leader;
    let review = this.#reviews.get(id);
    if (review?.incarnation !== incarnation) {
      const fromMs = clock.nowMs() + settings.orphans.graceMs;
      review = { incarnation, fromMs, partitions: [...state.partitions.keys()] };
      this.#reviews.set(id, review);
    }
    if (clock.nowMs() < review.fromMs) return false;
    review.partitions = review.partitions.filter((number) => !this.#isSafe(id, state.partition(number)));
    return review.partitions.length === 0;
  }

  /**
   * Whether a node that is no owner may have a block that the owners lack: behind a bad sector, or in its index without
   * an inventory yet. That may be the last copy, so the node must neither drop it nor leave.
   */
  mayHaveLostBlock({ node, partition: number }: PartitionCopy): boolean {
    const { state, clock, misplaced } = this.#leader;
    const partition = state.partitions[number];
    if (partition === undefined || !partition.lacksBlocks(clock.nowMs())) return false;
    return this.#reviews.has(node) || !(this.#watch.agrees(node, partition) || misplaced.areSpare(partition, node));
  }

  #isSafe(node: NodeId, partition: Partition | undefined): boolean {
    if (partition === undefined || partition.lost.size > 0 || !this.#watch.agrees(node, partition)) return false;
    // A partition may have moved away without a hidden block.
    const keepers = partition.isHolder(node) ? [node] : partition.replicas;
    return keepers.every((keeper) => !partition.missing.has(keeper));
  }
}
