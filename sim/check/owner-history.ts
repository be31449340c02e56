import type { ClusterMap } from '../algorithms/cluster-map.ts';
import { changedPartitions } from '../algorithms/map-changes.ts';
import type { NodeId } from '../host.ts';

/** Replicas of a partition, and when a newer map replaced them; never for those of the newest map. */
interface Held {
  readonly replicas: readonly NodeId[];
  readonly untilMs: number;
}

/**
 * All nodes that have held each partition. Metadata replaces nodes that stay away, but data that only they hold is
 * still there.
 */
export class OwnerHistory {
  readonly #past = new Map<number, readonly Held[]>();
  #map: ClusterMap | undefined;

  onMap(map: ClusterMap, nowMs: number): void {
    const before = this.#map?.partitions ?? map.partitions;
    for (const partition of changedPartitions(before, map.partitions)) {
      const replicas = before[partition]?.replicas ?? [];
      const next = map.partitions[partition]?.replicas ?? [];
      if (replicas.every((id) => next.includes(id))) continue;
      this.#past.set(partition, [...(this.#past.get(partition) ?? []), { replicas, untilMs: nowMs }]);
    }
    this.#map = map;
  }

  get partitions(): Iterable<number> {
    return (this.#map?.partitions ?? []).keys();
  }

  /** In order of time. */
  of(partition: number): readonly Held[] {
    const replicas = this.#map?.partitions[partition]?.replicas ?? [];
    return [...(this.#past.get(partition) ?? []), { replicas, untilMs: Number.POSITIVE_INFINITY }];
  }
}
