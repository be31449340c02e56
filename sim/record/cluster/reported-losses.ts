import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';

export type LossReport = Extract<StoreEvent, { kind: 'lost' }>;

/** The blocks that metadata reported as lost. A report is retracted when a replaced node returns with the block. */
export class ReportedLostBlocks {
  /** The reports that are not retracted, by partition and block id. */
  readonly #partitions = new Map<number, Map<string, LossReport>>();
  #retracted = 0;

  get partitions(): number[] {
    return [...this.#partitions.keys()];
  }

  get retracted(): number {
    return this.#retracted;
  }

  in(partition: number): LossReport[] {
    return [...(this.#partitions.get(partition)?.values() ?? [])];
  }

  has(partition: number, id: string): boolean {
    return this.#partitions.get(partition)?.has(id) === true;
  }

  report(report: LossReport): void {
    const { partition, id } = report;
    this.#partitions.set(partition, (this.#partitions.get(partition) ?? new Map()).set(id, report));
  }

  retract({ partition, id }: LossReport): void {
    const blocks = this.#partitions.get(partition);
    if (blocks?.delete(id)) this.#retracted++;
    if (blocks?.size === 0) this.#partitions.delete(partition);
  }

  /** Removes and returns a partition's oldest reports, up to the first whose block an object still refers to. */
  takeObsolete(partition: number, isLive: (block: LossReport) => boolean): LossReport[] {
    const blocks = this.#partitions.get(partition);
    const taken: LossReport[] = [];
    for (const report of blocks?.values() ?? []) {
      if (isLive(report)) return taken;
      blocks?.delete(report.id);
      taken.push(report);
    }
    this.#partitions.delete(partition);
    return taken;
  }

  hasAnyIn(partition: number): boolean {
    return this.#partitions.has(partition);
  }

  /** Removes a node that has lost its disk from the holders of all blocks. */
  removeHolder(wiped: NodeId): void {
    for (const blocks of this.#partitions.values())
      for (const [id, report] of blocks)
        if (report.holders?.some(({ node }) => node === wiped))
          blocks.set(id, { ...report, holders: report.holders.filter(({ node }) => node !== wiped) });
  }

  /**
   * Retracts the reports of lost blocks that a node brings back on its old disk. Returns the partitions that have no
   * lost block left.
   */
  onRegistered(node: NodeId, disk: 'same' | 'new'): number[] {
    const recovered: number[] = [];
    for (const [partition, blocks] of this.#partitions) {
      for (const [id, report] of blocks) {
        if (!report.heldBy?.includes(node)) continue;
        if (disk === 'new') blocks.set(id, { ...report, heldBy: report.heldBy.filter((other) => other !== node) });
        else {
          blocks.delete(id);
          this.#retracted++;
        }
      }
      if (blocks.size === 0) recovered.push(partition);
    }
    for (const partition of recovered) this.#partitions.delete(partition);
    return recovered;
  }
}
