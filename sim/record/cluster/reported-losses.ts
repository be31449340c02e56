import type { NodeId } from '../../host.ts';

/** The blocks that metadata reported as lost. A report is retracted when a replaced node returns with the block. */
export class ReportedLostBlocks {
  /** For each lost block, by partition: the replaced nodes that may still hold it. */
  readonly #partitions = new Map<number, Map<string, Set<NodeId>>>();
  #retracted = 0;

  get blocks(): number {
    return [...this.#partitions.values()].reduce((sum, { size }) => sum + size, 0);
  }

  get retracted(): number {
    return this.#retracted;
  }

  has(partition: number, id: string): boolean {
    return this.#partitions.get(partition)?.has(id) === true;
  }

  report(partition: number, id: string, heldBy: readonly NodeId[]): void {
    this.#partitions.set(partition, (this.#partitions.get(partition) ?? new Map()).set(id, new Set(heldBy)));
  }

  /**
   * Retracts the reports of lost blocks that a node brings back on its old disk. Returns the partitions that have no
   * lost block left.
   */
  onRegistered(node: NodeId, disk: 'same' | 'new'): number[] {
    const recovered: number[] = [];
    for (const [partition, blocks] of this.#partitions) {
      for (const [id, holders] of blocks) {
        if (!holders.delete(node) || disk === 'new') continue;
        blocks.delete(id);
        this.#retracted++;
      }
      if (blocks.size === 0) recovered.push(partition);
    }
    for (const partition of recovered) this.#partitions.delete(partition);
    return recovered;
  }
}
