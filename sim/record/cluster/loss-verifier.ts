import type { NodeId } from '../../host.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import { type InjectedDamage, NO_DAMAGE } from './injected-damage.ts';
import type { LiveBlocks } from './live-blocks.ts';
import type { ActualReplicaState } from './replica-truth.ts';
import { type LossReport, ReportedLostBlocks } from './reported-losses.ts';

/**
 * Compares metadata's reports of lost blocks with the true state of their holders. Metadata cannot tell a dead node
 * from a silent one, so it also reports blocks that are only unavailable until a replaced node registers again.
 */
export class ReportedLossVerifier {
  readonly #truth: ActualReplicaState;
  readonly #reports = new ReportedLostBlocks();
  /** The nodes that are down for good. */
  readonly #dead = new Set<NodeId>();
  /** The nodes that have not registered since losing their disk, so that metadata still names them as holders. */
  readonly #wiped = new Set<NodeId>();
  #damage = NO_DAMAGE;
  readonly #isLive: (report: LossReport) => boolean;
  readonly #blocks: LiveBlocks | undefined;
  /** The ids of the reported blocks of which a bad sector hides a copy. */
  readonly #hidden = new Set<string>();
  /** Blocks that were lost, and whose objects have since been overwritten or deleted. */
  #lostAndObsolete = 0;

  constructor(truth: ActualReplicaState, blocks?: LiveBlocks) {
    this.#truth = truth;
    this.#blocks = blocks;
    this.#isLive = (report) => blocks?.has(report) ?? true;
  }

  /** A block whose object was overwritten or deleted keeps its partition unavailable no longer. */
  dropObsoleteReports(): void {
    for (const partition of this.#reports.partitions) {
      const obsolete = this.#reports.takeObsolete(partition, this.#isLive);
      const lost = this.#truth.isLost(partition) ? obsolete.filter((report) => !this.#isIntact(report)).length : 0;
      this.#lostAndObsolete += lost;
      if (lost > 0) this.#truth.confirmLost(partition);
      if (!this.#reports.hasAnyIn(partition)) this.#truth.retractLost(partition);
    }
  }

  onReport(event: LossReport): void {
    const report = { ...event, holders: (event.holders ?? []).filter(({ node }) => !this.#wiped.has(node)) };
    const { partition } = report;
    this.#reports.report(report);
    this.#retractIfFound(report);
    if (!this.#isIntact(report)) this.#truth.reportLost(partition);
    else if (!this.#truth.isReportedLost(partition)) this.#truth.reportLost(partition, 'intact');
  }

  onRegistered(node: NodeId, disk: 'same' | 'new'): void {
    this.#wiped.delete(node);
    for (const partition of this.#reports.onRegistered(node, disk)) this.#truth.retractLost(partition);
    this.#verify();
  }

  onDiskDestroyed(node: NodeId): void {
    this.#wiped.add(node);
    this.#reports.removeHolder(node);
    this.#verify();
  }

  setDead(node: NodeId, isDead: boolean): void {
    if (isDead) this.#dead.add(node);
    else if (!this.#dead.delete(node)) return;
    this.#verify();
  }

  /** Updates the injected damage. `partition` names the only partition that changed. */
  setDamage(damage: InjectedDamage, partition?: number): void {
    this.#damage = damage;
    this.#verify(this.#reports.partitions.filter((each) => partition === undefined || each === partition));
  }

  notices(): Notice[] {
    const reports = this.#reports.partitions.flatMap((partition) => this.#reports.in(partition));
    const intact = reports.filter((report) => this.#isIntact(report));
    const needed = intact.filter(this.#isLive);
    const intactIn = new Set(needed.map(({ partition }) => partition)).size;
    return [
      { blocks: reports.length - intact.length + this.#lostAndObsolete, isRetracted: false },
      { blocks: needed.length, isRetracted: false, intactIn },
      { blocks: this.#reports.retracted, isRetracted: true },
    ].flatMap((facts) => (facts.blocks > 0 ? notice('blocks-lost', 'detail', facts) : []));
  }

  #verify(partitions = this.#reports.partitions): void {
    for (const partition of partitions) {
      for (const report of this.#reports.in(partition)) this.#retractIfFound(report);
      const isIntact = this.#reports.in(partition).every((report) => this.#isIntact(report));
      if (this.#reports.hasAnyIn(partition)) this.#truth.reportLost(partition, isIntact ? 'intact' : 'gone');
      else this.#truth.retractLost(partition);
    }
  }

  /** Metadata takes back a block whose sector reads again, and has no event for that. */
  #retractIfFound(report: LossReport): void {
    const { partition, id } = report;
    if (this.#damage.blockAt(partition, id)?.hidden?.size) this.#hidden.add(id);
    else if (this.#hidden.delete(id) && this.#blocks?.heldBy(partition, () => true)(id)) this.#reports.retract(report);
  }

  /** Whether nodes that run or may restart have a good copy of the block, or k distinct shards of it. */
  #isIntact({ partition, id, holders = [] }: LossReport): boolean {
    const rot = this.#damage.blockAt(partition, id);
    const left = holders.filter(
      ({ node }) =>
        !this.#dead.has(node) && this.#damage.failingDisks.get(node) !== 'for-good' && !rot?.damaged.has(node),
    );
    return new Set(left.map(({ position }) => position)).size + (rot?.hidden?.size ?? 0) >= this.#truth.dataShards;
  }
}
