import { SECOND_MS } from '../../../units.ts';
import type { ModelCluster } from '../model/model-cluster.ts';
import type { ModelNode } from '../model/model-node.ts';
import type { Period, PeriodObserver } from './period.ts';

/** Tracks the clients' writes that do not reach a disk, because it is full or its node is down. */
export class UnwrittenDataTracker implements PeriodObserver {
  /** The first disk that refused writes while clients sent some. */
  firstFull: { readonly atMs: number; readonly disk: string } | undefined;
  /** The most bytes that one node had missed when it returned. */
  mostMissedBytes = 0;
  readonly #cluster: ModelCluster;
  readonly #dataShards: number;
  /** The bytes written to each replica so far, and that figure at the time when a node stopped. */
  #perReplica = 0;
  readonly #atStop = new Map<ModelNode, number>();

  constructor(cluster: ModelCluster, dataShards: number) {
    this.#cluster = cluster;
    this.#dataShards = dataShards;
  }

  onPeriod({ fromMs, toMs }: Period): void {
    const { step, nodes, replicaBytes } = this.#cluster;
    for (const node of nodes.values()) {
      const atStop = this.#atStop.get(node) ?? this.#perReplica;
      if (node.process !== 'serving') this.#atStop.set(node, atStop);
      else if (this.#atStop.delete(node))
        this.mostMissedBytes = Math.max(this.mostMissedBytes, (this.#perReplica - atStop) * node.held.size);
      if (node.refusesWrites && step.writtenBytesPerS > 0) this.firstFull ??= { atMs: fromMs, disk: node.disk.name };
    }
    this.#perReplica += (step.writtenBytesPerS * (toMs - fromMs)) / SECOND_MS / replicaBytes.length / this.#dataShards;
  }
}
