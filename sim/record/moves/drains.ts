import type { ClusterMap, PartitionEntry } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import { exactOrLowerBound, type FigureValue, nothingToMeasure } from '../figure-value.ts';
import { roundTime } from '../round.ts';
import { type FaultRecord, hasTag } from '../schema.ts';

export type StartedFault = Pick<FaultRecord, 'kind' | 'startMs' | 'endMs'> & { readonly targets: readonly NodeId[] };

/** Times each drain, from the operator's order until the node owns no partition. */
export class DrainDurationTracker {
  readonly #faults: () => readonly StartedFault[];
  /** The times at which each drained node became empty. */
  readonly #emptiedMs = new Map<NodeId, number[]>();
  /**
   * One partition that each leaving node still owns, or -1 if it owns none. Checking it first avoids most full scans.
   */
  readonly #lastOwned = new Map<NodeId, number>();

  constructor(faults: () => readonly StartedFault[]) {
    this.#faults = faults;
  }

  setMap({ nodes, partitions }: ClusterMap, nowMs: number): void {
    for (const { id, membership } of nodes) {
      if (membership === 'draining' || membership === 'left') this.#noteIfEmpty(id, partitions, nowMs);
      else this.#lastOwned.delete(id);
    }
  }

  /**
   * Returns the duration of the longest drain. Time after `untilMs` does not count, because no clients competed with
   * it. A drain that was cancelled before it finished gives a lower bound.
   */
  longest(untilMs: number, whyUnfinished = 'a drained node still owned data when the traffic ended'): FigureValue {
    const drains = this.#faults()
      .filter(({ kind }) => hasTag(kind, 'departs'))
      .flatMap(({ targets, startMs, endMs: cancelledMs }) =>
        targets.map((id) => {
          const endMs = this.#emptyFromMs(id, startMs);
          const cutMs = Math.min(untilMs, cancelledMs ?? Infinity);
          const whyCut = cutMs < untilMs ? 'a drain was taken back while its node still owned data' : whyUnfinished;
          return { ms: Math.min(endMs, cutMs) - startMs, why: endMs > cutMs ? whyCut : undefined };
        }),
      );
    if (drains.length === 0) return nothingToMeasure('no node was drained');
    return exactOrLowerBound(Math.max(0, ...drains.map(({ ms }) => ms)), drains.findLast(({ why }) => why)?.why);
  }

  /** When all nodes of a drain own nothing, and can be removed. A drain that is taken back has no such time. */
  endOf({ kind, targets, startMs, endMs }: StartedFault): Pick<FaultRecord, 'emptyMs'> {
    if (!hasTag(kind, 'departs') || endMs !== null || targets.length === 0) return {};
    const emptyMs = Math.max(...targets.map((id) => this.#emptyFromMs(id, startMs)));
    return { emptyMs: emptyMs === Infinity ? null : roundTime(emptyMs) };
  }

  #emptyFromMs(id: NodeId, startMs: number): number {
    const times = this.#emptiedMs.get(id) ?? [];
    return times.find((ms) => ms >= startMs) ?? (this.#lastOwned.get(id) === -1 ? startMs : Infinity);
  }

  #noteIfEmpty(id: NodeId, partitions: readonly PartitionEntry[], nowMs: number): void {
    const known = this.#lastOwned.get(id) ?? 0;
    if (known < 0 || partitions[known]?.replicas.includes(id)) return;
    const owned = partitions.findLastIndex(({ replicas }) => replicas.includes(id));
    this.#lastOwned.set(id, owned);
    if (owned < 0) this.#emptiedMs.set(id, [...(this.#emptiedMs.get(id) ?? []), nowMs]);
  }
}
