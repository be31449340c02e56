import { sumOf } from '../../../base/collections.ts';
import { SECOND_MS } from '../../../base/units.ts';
import { roundTime } from '../../../record/round.ts';
import type { LongRunRecord } from '../../../record/schema.ts';
import type { DataGrowth } from '../model/data-growth.ts';
import type { ModelCluster } from '../model/model-cluster.ts';
import type { ModelNode } from '../model/model-node.ts';
import type { ModelTransfer } from '../model/model-transfers.ts';
import type { ClusterCondition, Period, PeriodObserver } from './period.ts';

/**
 * Finds when a disk first passes a limit on fill. The model adds new data in steps, and a replica only once it is
 * complete. Either can take hours or days, so the time comes from the rates at which the bytes arrive.
 */
export class FillLimitWatch implements PeriodObserver {
  firstOver: LongRunRecord['firstOver'];
  readonly #cluster: ModelCluster;
  readonly #growth: DataGrowth;
  readonly #limit: number | undefined;

  constructor(cluster: ModelCluster, growth: DataGrowth, limit: number | undefined) {
    this.#cluster = cluster;
    this.#growth = growth;
    this.#limit = limit;
  }

  onPeriod({ fromMs, toMs }: Period, { running }: ClusterCondition): void {
    const limit = this.#limit;
    if (limit === undefined || this.firstOver !== undefined) return;
    const incoming = new Map<ModelNode, ModelTransfer[]>();
    for (const copy of running)
      if (!copy.to.held.has(copy.order.partition)) incoming.set(copy.to, [...(incoming.get(copy.to) ?? []), copy]);
    const growth = this.#growth.uncountedAt(fromMs);
    let first: { atMs: number; node: ModelNode } | undefined;
    for (const node of this.#cluster.nodes.values()) {
      if (node.process !== 'serving') continue;
      const copies = incoming.get(node) ?? [];
      const arrivedBytes = sumOf(copies, ({ sizeBytes, leftBytes }) => sizeBytes - Math.max(0, leftBytes));
      const copiedPerMs = sumOf(copies, ({ bytesPerS, leftBytes }) => (leftBytes > 0 ? bytesPerS / SECOND_MS : 0));
      const crossingMs = (replicas: number) => {
        const room = limit * node.disk.spec.capacityBytes - node.usedBytes - arrivedBytes - replicas * growth.bytes;
        const perMs = copiedPerMs + replicas * growth.bytesPerMs;
        return room < 0 ? fromMs : perMs > 0 ? fromMs + Math.max(1, room / perMs) : Infinity;
      };
      // Counting the growing replicas of every disk in every period would slow a large run.
      if (growth.bytesPerMs >= 0 && crossingMs(node.held.size) > toMs) continue;
      const atMs = crossingMs(this.#growth.changingReplicasOn(node));
      const isFirst = first === undefined || atMs < first.atMs || (atMs === first.atMs && node.fill > first.node.fill);
      if (atMs <= toMs && isFirst) first = { atMs, node };
    }
    if (first) this.firstOver = { atMs: roundTime(first.atMs), disk: first.node.disk.name, limit };
  }
}
