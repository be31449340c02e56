import type { PartitionEntry } from '../../algorithms/cluster-map.ts';
import { recordOf } from '../../collections.ts';
import type { Buckets } from '../buckets.ts';
import { roundGap } from '../round.ts';
import type { RunRecord } from '../schema.ts';
import { evenness } from './evenness.ts';
import type { GaugeSource } from './gauges.ts';
import { LoadSpan } from './load-span.ts';
import type { TrackedNode } from './node-table.ts';
import { randomPeakToMean } from './random-peak.ts';

/** Peak-to-mean of stored bytes per weight over the live data nodes; null if nothing is stored. */
export function storedPeakToMean(
  nodes: readonly TrackedNode[],
  gauges: Pick<GaugeSource, 'storedBytes'>,
): number | null {
  const loads = nodes
    .filter((node) => node.live)
    .map((node) => ({ load: gauges.storedBytes(node.info.id), weight: node.dataWeight }));
  return evenness(loads)?.peakToMean ?? null;
}

/** The same by the cluster map, which leaves out space that is not freed yet. Falls back to disk usage if sizes are unknown. */
export function ownedPeakToMean(
  nodes: readonly TrackedNode[],
  gauges: GaugeSource,
  partitions: readonly PartitionEntry[],
): number | null {
  if (gauges.partitionBytes === undefined) return storedPeakToMean(nodes, gauges);
  const owned = new Map<string, number>();
  for (const [partition, { replicas }] of partitions.entries())
    for (const node of replicas) owned.set(node, (owned.get(node) ?? 0) + gauges.partitionBytes(partition));
  return storedPeakToMean(nodes, { storedBytes: (node) => owned.get(node) ?? 0 });
}

/** With fewer requests per node in a bucket, evenness only measures chance: the series has a gap there. */
export const FEWEST_REQUESTS_PER_NODE = 2;

const MEASURES = ['peakToMean', 'cov', 'jain', 'gini'] as const;

/** How evenly requests and bytes are spread over the data nodes, by bucket. A node counts by the time it was live. */
export class Imbalance {
  readonly #nodes: readonly TrackedNode[];
  readonly #gauges: GaugeSource;
  readonly #span: LoadSpan;
  readonly #series: RunRecord['imbalance'];

  constructor(nodes: readonly TrackedNode[], gauges: GaugeSource, buckets: Buckets) {
    this.#nodes = nodes;
    this.#gauges = gauges;
    this.#span = new LoadSpan(nodes);
    this.#series = recordOf([...MEASURES, 'random', 'storedPeakToMean'], () => buckets.gaps());
  }

  closeBucket(index: number, nowMs: number): void {
    const loads = this.#span.loads(nowMs).map(({ requests, weight }) => ({ load: requests, weight }));
    this.#span.restart(nowMs);
    this.#series.storedPeakToMean[index] = roundGap(storedPeakToMean(this.#nodes, this.#gauges));
    const requests = loads.reduce((sum, { load }) => sum + load, 0);
    const result = requests < FEWEST_REQUESTS_PER_NODE * loads.length ? null : evenness(loads);
    if (result === null) return;
    for (const measure of MEASURES) this.#series[measure][index] = roundGap(result[measure]);
    const weights = loads.map(({ weight }) => weight);
    this.#series.random[index] = roundGap(randomPeakToMean(requests, weights));
  }

  finish(): RunRecord['imbalance'] {
    return this.#series;
  }
}
