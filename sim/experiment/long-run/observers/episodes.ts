import { lastOf } from '../../../collections.ts';
import { MINUTE_MS } from '../../../units.ts';
import type { ModelCluster } from '../model/model-cluster.ts';
import type { ModelTransfers } from '../model/model-transfers.ts';
import type { ClusterCondition, Period, PeriodObserver } from './period.ts';

/** What happened from one start or end of a fault to the next. */
export interface Episode {
  readonly sinceMs: number;
  /** Until when replicas were missing, a disk was slow, or data moved for it. */
  untilMs: number;
  /** When its last byte moved; undefined if none did. */
  movedUntilMs: number | undefined;
  movedBytes: number;
  /** The fill of the fullest disk: at its start, at its highest, and once the copies that moved away are deleted. */
  readonly fill: { readonly before: number; peak: number; after: number };
}

/** Records the moves and the fill of each episode. */
export class EpisodeRecorder implements PeriodObserver {
  readonly all: Episode[] = [];
  /** Whether the last episode is not over. */
  isUnderFault = false;
  readonly #cluster: ModelCluster;
  readonly #copies: ModelTransfers;
  /** Former owners delete their copies within this time. */
  readonly #dropMs: number;
  #writtenBytes = 0;

  constructor(cluster: ModelCluster, copies: ModelTransfers, dropGraceMs: number) {
    this.#cluster = cluster;
    this.#copies = copies;
    this.#dropMs = 2 * dropGraceMs + MINUTE_MS;
  }

  /** Called before the faults of this time take effect. */
  onFaults(nowMs: number): void {
    const before = this.#cluster.fullest.fill;
    this.#countBytes();
    if (lastOf(this.all)?.sinceMs === nowMs) return;
    const fill = { before, peak: before, after: before };
    this.all.push({ sinceMs: nowMs, untilMs: nowMs, movedUntilMs: undefined, movedBytes: 0, fill });
  }

  onPeriod({ fromMs, toMs }: Period, { isUnderFault, running, fullest }: ClusterCondition): void {
    const episode = lastOf(this.all);
    this.#countBytes();
    this.isUnderFault = isUnderFault;
    if (episode === undefined) return;
    if (isUnderFault) episode.untilMs = toMs;
    if (isUnderFault && running.length > 0) episode.movedUntilMs = toMs;
    if (fromMs > episode.untilMs + this.#dropMs) return;
    episode.fill.after = fullest.fill;
    episode.fill.peak = Math.max(episode.fill.peak, fullest.fill);
  }

  /** Counts the bytes of the last period, which are carried after the observers have seen it. */
  #countBytes(): void {
    const episode = lastOf(this.all);
    const { writtenBytes } = this.#copies;
    if (episode !== undefined && this.isUnderFault) episode.movedBytes += writtenBytes - this.#writtenBytes;
    this.#writtenBytes = writtenBytes;
  }
}
