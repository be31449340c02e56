import type { PartitionEntry } from '../../algorithms/cluster-map.ts';
import { recordOf } from '../../base/collections.ts';
import type { NodeId } from '../../host.ts';
import type { TimeBuckets } from '../buckets.ts';
import { roundNullable } from '../round.ts';
import type { RunRecord } from '../schema.ts';
import { evenness, weightedPeakToMean } from './evenness.ts';
import type { GaugeSource } from './gauges.ts';
import { NodeRequestCounter } from './node-load-counter.ts';
import type { TrackedNode } from './node-table.ts';
import { PartitionChanges } from './partition-changes.ts';
import { randomPeakToMean } from './random-peak.ts';

/** A draining node is meant to be empty, so it must not lower the mean. */
export function takesShare(node: TrackedNode): boolean {
  return node.live && node.state !== 'draining';
}

/** Peak-to-mean of stored bytes per weight over the live data nodes; null if nothing is stored. */
function storedPeakToMean(nodes: readonly TrackedNode[], gauges: Pick<GaugeSource, 'storedBytes'>): number | null {
  const loads = nodes
    .filter(takesShare)
    .map((node) => ({ load: gauges.storedBytes(node.info.id), weight: node.dataWeight }));
  return weightedPeakToMean(loads);
}

/**
 * Peak-to-mean of the bytes that the cluster map assigns to each node, which leaves out space that is not freed yet.
 * Falls back to disk usage if the sizes of partitions are unknown.
 */
export class OwnedImbalance {
  readonly #nodes: readonly TrackedNode[];
  readonly #gauges: GaugeSource;
  readonly #owned = new Map<NodeId, number>();
  readonly #changes = new PartitionChanges((_, { replicas }, bytes) => {
    for (const node of replicas) this.#owned.set(node, (this.#owned.get(node) ?? 0) + bytes);
  });

  constructor(nodes: readonly TrackedNode[], gauges: GaugeSource) {
    this.#nodes = nodes;
    this.#gauges = gauges;
  }

  peakToMean(partitions: readonly PartitionEntry[]): number | null {
    const { partitionBytes } = this.#gauges;
    if (partitionBytes === undefined) return storedPeakToMean(this.#nodes, this.#gauges);
    this.#changes.update(partitions, partitionBytes);
    return storedPeakToMean(this.#nodes, { storedBytes: (node) => this.#owned.get(node) ?? 0 });
  }
}

/**
 * The target size of a window. At this many requests per node, chance alone gives a peak-to-mean of 1.12 on 12 nodes
 * and 1.18 on 100.
 */
const WINDOW_REQUESTS_PER_NODE = 200;
/** With fewer requests per node in a window, evenness only measures chance: the series has a gap there. */
const MIN_REQUESTS_PER_NODE = 2;

const MEASURES = ['peakToMean', 'cov', 'jain', 'gini'] as const;

/**
 * Records how evenly the data nodes share stored bytes (per bucket) and requests (per window of buckets). The window
 * size comes from the expected number of requests, so that all seeds get the same windows. Each node is weighted by the
 * time for which it was live.
 */
export class ImbalanceRecorder {
  readonly #nodes: readonly TrackedNode[];
  readonly #gauges: GaugeSource;
  readonly #span: NodeRequestCounter;
  readonly #series: RunRecord['imbalance'];
  readonly #windowEnds: ReadonlySet<number>;
  #windowStart = 0;

  constructor(
    nodes: readonly TrackedNode[],
    gauges: GaugeSource,
    buckets: TimeBuckets,
    warmupMs: number,
    expectedRequests = Number.POSITIVE_INFINITY,
  ) {
    const wanted = WINDOW_REQUESTS_PER_NODE * nodes.filter(({ process }) => process !== 'absent').length;
    this.#windowEnds = buckets.windowEnds((buckets.count * wanted) / expectedRequests, warmupMs);
    this.#nodes = nodes;
    this.#gauges = gauges;
    this.#span = new NodeRequestCounter(nodes);
    this.#series = recordOf([...MEASURES, 'random', 'storedPeakToMean'], () => buckets.gaps());
  }

  sampleStoredBytes(index: number): void {
    this.#series.storedPeakToMean[index] = roundNullable(storedPeakToMean(this.#nodes, this.#gauges));
  }

  closeBucket(index: number, nowMs: number): void {
    if (!this.#windowEnds.has(index + 1)) return;
    const from = this.#windowStart;
    const to = index + 1;
    this.#windowStart = to;
    const loads = this.#span.loads(nowMs).map(({ requests, weight }) => ({ load: requests, weight }));
    this.#span.restart(nowMs);
    const requests = loads.reduce((sum, { load }) => sum + load, 0);
    const result = requests < MIN_REQUESTS_PER_NODE * loads.length ? null : evenness(loads);
    if (result === null) return;
    for (const measure of MEASURES) this.#series[measure].fill(roundNullable(result[measure]), from, to);
    const weights = loads.map(({ weight }) => weight);
    this.#series.random.fill(roundNullable(randomPeakToMean(requests, weights)), from, to);
  }

  finish(): RunRecord['imbalance'] {
    return this.#series;
  }
}
