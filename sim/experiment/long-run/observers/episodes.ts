import { lastOf } from '../../../base/collections.ts';
import { MINUTE_MS } from '../../../base/units.ts';
import type { NodeId } from '../../../host.ts';
import type { ModelCluster } from '../model/model-cluster.ts';
import type { ClusterCondition, Period, PeriodObserver } from './period.ts';

/** What happened from one start or end of a fault to the next. */
export interface Episode {
  readonly sinceMs: number;
  /** The cluster just before it began. */
  readonly before?: ClusterCondition | undefined;
  /** For each node that its faults hit, the share of the disk's time that clients then took. */
  readonly clientShares?: Map<NodeId, number>;
  /** Until when replicas were missing or data moved for it. */
  recoveredMs: number;
  /** The same, or a disk was slow. */
  untilMs: number;
  /** The fill of the fullest disk: at its highest, and once the copies that moved away are deleted. */
  readonly fill: { peak: number; after: number };
}

/** Records the times and the fill of each episode. */
export class EpisodeRecorder implements PeriodObserver {
  readonly all: Episode[] = [];
  readonly #cluster: ModelCluster;
  /** Former owners delete their copies within this time. */
  readonly #dropMs: number;
  #latest: ClusterCondition | undefined;

  constructor(cluster: ModelCluster, dropGraceMs: number) {
    this.#cluster = cluster;
    this.#dropMs = 2 * dropGraceMs + MINUTE_MS;
  }

  /** Called before the faults of this time take effect. */
  onFaults(nowMs: number, hit: readonly NodeId[] = []): void {
    const { nodes, hardware } = this.#cluster;
    if (lastOf(this.all)?.sinceMs !== nowMs) this.#begin(nowMs);
    const shares = lastOf(this.all)?.clientShares;
    for (const { disk } of hit.flatMap((id) => nodes.get(id) ?? []))
      if (!shares?.has(disk.id)) shares?.set(disk.id, hardware.diskOf(disk).clientShare);
  }

  #begin(nowMs: number): void {
    const { fill } = this.#cluster.fullest;
    this.all.push({
      sinceMs: nowMs,
      before: this.#latest,
      clientShares: new Map(),
      recoveredMs: nowMs,
      untilMs: nowMs,
      fill: { peak: fill, after: fill },
    });
  }

  onPeriod({ fromMs, toMs }: Period, condition: ClusterCondition): void {
    const { isRecovering, isUnderFault, fullest } = condition;
    this.#latest = condition;
    const episode = lastOf(this.all);
    if (episode === undefined) return;
    if (isRecovering) episode.recoveredMs = toMs;
    if (isUnderFault) episode.untilMs = toMs;
    if (fromMs > episode.untilMs + this.#dropMs) return;
    episode.fill.after = fullest.fill;
    episode.fill.peak = Math.max(episode.fill.peak, fullest.fill);
  }
}
