import type { PartitionEntry } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { TimeBuckets } from '../buckets.ts';
import { MAX_OWNERSHIP_SAMPLES, type OwnershipSample, ownershipSeriesOf } from '../moves/ownership.ts';
import type { MoveTimeline } from '../moves/timeline.ts';
import type { RunRecord } from '../schema.ts';
import type { ClusterHistory } from './cluster-history.ts';
import type { GaugeSource } from './gauges.ts';
import { ownedPeakToMean } from './imbalance.ts';
import type { TrackedNode } from './node-table.ts';

interface Sample extends OwnershipSample, Pick<MoveTimeline, 'bytesByDueMs'> {}

/**
 * Samples the data that the cluster map assigns to each node. Disk usage would not show moves: it also grows with
 * overwritten blocks, and shrinks only long after a replica has left.
 */
export class OwnedBytesSampler {
  readonly #nodes: readonly TrackedNode[];
  readonly #gauges: GaugeSource;
  readonly #history: ClusterHistory;
  readonly #timeline: MoveTimeline;
  readonly #buckets: TimeBuckets;
  readonly #samples: Sample[] = [];
  /**
   * Partitions that held data while on their initial owners. A partition that moved while empty adds nothing to those
   * owners' `givenBytes`.
   */
  readonly #hadData = new Set<number>();

  constructor(
    nodes: readonly TrackedNode[],
    gauges: GaugeSource,
    history: ClusterHistory,
    timeline: MoveTimeline,
    buckets: TimeBuckets,
  ) {
    this.#nodes = nodes;
    this.#gauges = gauges;
    this.#history = history;
    this.#timeline = timeline;
    this.#buckets = buckets;
  }

  closeBucket(index: number, nowMs: number): void {
    const { count } = this.#buckets;
    const isDue = (index + 1) % Math.ceil(count / MAX_OWNERSHIP_SAMPLES) === 0 || index + 1 === count;
    if (!isDue || this.#gauges.partitionBytes === undefined) return;
    const { partitions } = this.#history;
    const bytesByDueMs = new Map(this.#timeline.bytesByDueMs);
    const peakToMean = ownedPeakToMean(this.#nodes, this.#gauges, partitions);
    this.#samples.push({ atMs: nowMs, nodes: this.#ownershipByNode(partitions), peakToMean, bytesByDueMs });
  }

  /** Returns the ownership series, or nothing for real processes, where the sizes of partitions are unknown. */
  finish(): Pick<RunRecord, 'holdings'> {
    if (this.#samples.length === 0) return {};
    const nodes = this.#nodes.map(({ info }) => ({ id: info.id }));
    const leftBytes = this.#samples.map((sample) => Math.round(this.#bytesLeftAt(sample)));
    return { holdings: { ...ownershipSeriesOf(nodes, this.#samples, this.#timeline), leftBytes } };
  }

  #ownershipByNode(partitions: readonly PartitionEntry[]) {
    const byId = new Map(
      this.#nodes.map(({ info, dataWeight, state }) => [
        info.id,
        { keptBytes: 0, gainedBytes: 0, givenBytes: 0, weight: dataWeight, state },
      ]),
    );
    const add = (id: NodeId, part: 'keptBytes' | 'gainedBytes' | 'givenBytes', bytes: number) => {
      const owned = byId.get(id);
      if (owned !== undefined) owned[part] += bytes;
    };
    const first = this.#history.firstMap?.partitions ?? partitions;
    for (const [partition, entry] of partitions.entries()) {
      const bytes = this.#gauges.partitionBytes?.(partition) ?? 0;
      if (bytes === 0) continue;
      const before = holdersOf(first[partition] ?? entry);
      const now = holdersOf(entry);
      for (const id of now) add(id, before.includes(id) ? 'keptBytes' : 'gainedBytes', bytes);
      const givers = before.filter((id) => !now.includes(id));
      if (bytes > 0 && (givers.length === 0 || this.#samples.length === 0)) this.#hadData.add(partition);
      if (this.#hadData.has(partition)) for (const id of givers) add(id, 'givenBytes', bytes);
    }
    return [...byId.values()];
  }

  /** Returns the backlog at a sample's time: bytes that already had to move, but were copied only later. */
  #bytesLeftAt({ atMs, bytesByDueMs: arrived }: Sample): number {
    const due = [...this.#timeline.bytesByDueMs].filter(([dueMs]) => dueMs < atMs);
    return due.reduce((left, [dueMs, bytes]) => left + bytes - (arrived.get(dueMs) ?? 0), 0);
  }
}

function holdersOf({ replicas, readers }: PartitionEntry): readonly NodeId[] {
  return readers?.length ? [...replicas, ...readers] : replicas;
}
