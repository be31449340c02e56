import type { NodeId } from '../../../host.ts';
import type { Partition } from '../state/partition.ts';

/** A new copy that waits only for its turn. */
interface QueuedCopy {
  readonly partition: Partition;
  /** The owners for which the receiver was chosen. */
  readonly replicas: readonly NodeId[];
  /** Those of them that were up and complete. */
  readonly sources: readonly NodeId[];
  readonly to: NodeId;
  readonly bytes: number;
}

/** New copies by urgency and receiver, so that a round passes over all copies of a busy receiver at once. */
export class CopyQueue {
  /** By the number of sources. */
  readonly #tiers: (Map<NodeId, Set<QueuedCopy>> | undefined)[] = [];
  readonly #bytes = new Map<NodeId, number>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  bytesFor(node: NodeId): number {
    return this.#bytes.get(node) ?? 0;
  }

  add(copy: QueuedCopy): void {
    const tier = this.#tiers[copy.sources.length] ?? new Map<NodeId, Set<QueuedCopy>>();
    this.#tiers[copy.sources.length] = tier;
    tier.set(copy.to, (tier.get(copy.to) ?? new Set()).add(copy));
    this.#count(copy, 1);
  }

  /**
   * Removes and yields the copies whose turn has come, those with the fewest sources first. The receivers take
   * turns, so that none is left with its whole share when the others are done.
   */
  *take(isFree: (node: NodeId) => boolean): Generator<QueuedCopy, void> {
    for (const tier of this.#tiers) {
      if (tier === undefined) continue;
      for (const [to, copies] of tier) {
        const copy = isFree(to) ? copies.values().find(({ sources }) => sources.some(isFree)) : undefined;
        if (copy === undefined) continue;
        copies.delete(copy);
        this.#count(copy, -1);
        tier.delete(to);
        if (copies.size > 0) tier.set(to, copies);
        yield copy;
      }
    }
  }

  #count({ to, bytes }: QueuedCopy, by: 1 | -1): void {
    this.#size += by;
    this.#bytes.set(to, this.bytesFor(to) + by * bytes);
  }
}
