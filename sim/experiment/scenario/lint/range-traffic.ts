import { sumSimple } from 'simple-statistics';
import { orderedLayout } from '../../../algorithms/key-layout.ts';
import type { TrafficPlan } from '../../../traffic/plan.ts';
import { previewStream } from '../../../traffic/preview-stream.ts';
import type { TrafficSource } from '../../../traffic/request.ts';
import { cutKeySpace, partitionsPerRangeOf } from '../../cluster/key-ranges.ts';
import type { ClusterSpec } from '../../schema/scenario-schema.ts';

/**
 * A load counts as a scan if consecutive requests hit the same range this much more often than by chance, as a share of
 * all requests.
 */
const MIN_SCAN_EXCESS = 0.5;
const MIN_REQUESTS = 100;

/** How the traffic is distributed over the ranges of ordered keys. */
export interface KeyRangeTrafficSummary {
  /** The share of all requests that goes to the busiest partition among those that could be split further. */
  readonly divisibleShare: number;
  /** Whether the gets or puts of a load visit one range after the other. */
  readonly isScan: boolean;
  readonly largestBytes: number;
}

/** Measures how the traffic is distributed over key ranges; undefined for hashed keys. */
export function summariseKeyRangeTraffic(cluster: ClusterSpec, plan: TrafficPlan): KeyRangeTrafficSummary | undefined {
  if (cluster.keyLayout !== 'ordered') return undefined;
  const partitions = cutKeySpace(cluster, plan);
  const layout = orderedLayout(partitions);
  const length = partitionsPerRangeOf(cluster);
  const rangeOf = (key: string) => Math.floor(layout(key, cluster.partitions) / length);
  const summaries = ['get', 'put'].flatMap((op) =>
    plan.loads(previewStream).map(({ source }) => summariseLoad(source, op, rangeOf)),
  );
  const busiest = partitions.reduce((most, each) => (each.isDivisible ? Math.max(most, each.requests) : most), 0);
  return {
    divisibleShare: busiest / Math.max(1, sumSimple(partitions.map(({ requests }) => requests))),
    isScan: summaries.some(({ isScan }) => isScan),
    largestBytes: Math.max(...summaries.map(({ largestBytes }) => largestBytes)),
  };
}

function summariseLoad(source: TrafficSource, op: string, rangeOf: (key: string) => number) {
  const counts = new Map<number, number>();
  let requests = 0;
  let stays = 0;
  let before = -1;
  let largestBytes = 0;
  for (let request = source.next(); request !== undefined; request = source.next()) {
    if (request.op !== op) continue;
    const range = rangeOf(request.key);
    counts.set(range, (counts.get(range) ?? 0) + 1);
    requests++;
    if (range === before) stays++;
    before = range;
    largestBytes = Math.max(largestBytes, request.sizeBytes);
  }
  const byChance = sumSimple(Array.from(counts.values(), (count) => (count * count) / requests));
  return { largestBytes, isScan: requests >= MIN_REQUESTS && stays - byChance > MIN_SCAN_EXCESS * requests };
}
