import type { ModelCluster } from '../model/model-cluster.ts';
import type { ClusterCondition, Period, PeriodObserver } from './period.ts';

/** In a cluster that is over its objective already, a smaller rise comes from moves in passing. */
const MIN_RISE = 0.02;

/** Watches the fullest disk. */
export class FullDiskWatch implements PeriodObserver {
  peak = { atMs: 0, disk: '', fill: 0 };
  /** The highest fill that the cluster rose to, as opposed to one that it started with. */
  risenTo = 0;
  /** The first disk that refused writes while clients sent some. */
  firstFull: { readonly atMs: number; readonly disk: string } | undefined;
  readonly #cluster: ModelCluster;
  readonly #objective: number;
  #lowest: number;

  constructor(cluster: ModelCluster, objective = Infinity) {
    this.#objective = objective;
    this.#lowest = cluster.fullest.fill;
    this.#cluster = cluster;
  }

  onPeriod({ fromMs }: Period, { fullest, underReplicated }: ClusterCondition): void {
    const { fill } = fullest;
    if (fill > this.peak.fill) this.peak = { atMs: fromMs, ...fullest };
    if (fill > this.#lowest + (this.#lowest > this.#objective ? MIN_RISE : 0))
      this.risenTo = Math.max(this.risenTo, fill);
    // While nodes are away, the fullest disk may only be out of sight.
    if (underReplicated === 0) this.#lowest = Math.min(this.#lowest, fill);
    const { step, nodes } = this.#cluster;
    if (step.writtenBytesPerS === 0) return;
    for (const { refusesWrites, disk } of nodes.values())
      if (refusesWrites) this.firstFull ??= { atMs: fromMs, disk: disk.name };
  }
}
