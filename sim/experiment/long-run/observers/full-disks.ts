import type { ModelCluster } from '../model/model-cluster.ts';
import type { Period, PeriodObserver } from './period.ts';

/** Finds the first disk that refuses writes while clients send some. */
export class FullDiskWatch implements PeriodObserver {
  firstFull: { readonly atMs: number; readonly disk: string } | undefined;
  readonly #cluster: ModelCluster;

  constructor(cluster: ModelCluster) {
    this.#cluster = cluster;
  }

  onPeriod({ fromMs }: Period): void {
    const { step, nodes } = this.#cluster;
    if (step.writtenBytesPerS === 0) return;
    for (const { refusesWrites, disk } of nodes.values())
      if (refusesWrites) this.firstFull ??= { atMs: fromMs, disk: disk.name };
  }
}
