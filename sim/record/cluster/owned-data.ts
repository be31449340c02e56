import type { PartitionEntry } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { TimeBuckets } from '../buckets.ts';
import { MAX_OWNERSHIP_SAMPLES, type OwnershipSample, ownershipSeriesOf } from '../moves/ownership.ts';
import type { MoveTimeline } from '../moves/timeline.ts';
import type { RunRecord } from '../schema.ts';
import type { ClusterHistory } from './cluster-history.ts';
import type { GaugeSource } from './gauges.ts';
import { OwnedImbalance } from './imbalance.ts';
import type { TrackedNode } from './node-table.ts';
import { PartitionChanges } from './partition-changes.ts';

type Part = 'keptBytes' | 'gainedBytes' | 'givenBytes';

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
  readonly #imbalance: OwnedImbalance;
  readonly #owned = new Map<NodeId, Record<Part, number>>();
  readonly #changes = new PartitionChanges((partition, entry, bytes) => this.#count(partition, entry, bytes));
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
    this.#imbalance = new OwnedImbalance(nodes, gauges);
    for (const { info } of nodes) this.#owned.set(info.id, { keptBytes: 0, gainedBytes: 0, givenBytes: 0 });
  }

  /** The present imbalance of the assigned data. */
  peakToMean(): number | null {
    return this.#imbalance.peakToMean(this.#history.partitions);
  }

  closeBucket(index: number, nowMs: number): void {
    const { count } = this.#buckets;
    const isDue = (index + 1) % Math.ceil(count / MAX_OWNERSHIP_SAMPLES) === 0 || index + 1 === count;
    if (!isDue || this.#gauges.partitionBytes === undefined) return;
    this.#changes.update(this.#history.partitions, this.#gauges.partitionBytes);
    const nodes = this.#nodes.map(({ info, dataWeight, state }) => {
      const { keptBytes = 0, gainedBytes = 0, givenBytes = 0 } = this.#owned.get(info.id) ?? {};
      return { keptBytes, gainedBytes, givenBytes, weight: dataWeight, state };
    });
    const bytesByDueMs = new Map(this.#timeline.bytesByDueMs);
    this.#samples.push({ atMs: nowMs, nodes, peakToMean: this.peakToMean(), bytesByDueMs });
  }

  /** Returns the ownership series, or nothing for real processes, where the sizes of partitions are unknown. */
  finish(): Pick<RunRecord, 'holdings'> {
    if (this.#samples.length === 0) return {};
    const nodes = this.#nodes.map(({ info }) => ({ id: info.id }));
    const leftBytes = this.#samples.map((sample) => Math.round(this.#bytesLeftAt(sample)));
    return { holdings: { ...ownershipSeriesOf(nodes, this.#samples, this.#timeline), leftBytes } };
  }

  #count(partition: number, entry: PartitionEntry, bytes: number): void {
    const add = (id: NodeId, part: Part) => {
      const owned = this.#owned.get(id);
      if (owned !== undefined) owned[part] += bytes;
    };
    const before = holdersOf(this.#history.firstMap?.partitions[partition] ?? entry);
    const now = holdersOf(entry);
    for (const id of now) add(id, before.includes(id) ? 'keptBytes' : 'gainedBytes');
    const givers = before.filter((id) => !now.includes(id));
    if (givers.length === 0 || this.#samples.length === 0) this.#hadData.add(partition);
    if (this.#hadData.has(partition)) for (const id of givers) add(id, 'givenBytes');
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
