import { sumSimple } from 'simple-statistics';
import { orderedLayout } from '../../algorithms/key-layout.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { TrafficSource } from '../../traffic/request.ts';
import { surveyStream } from '../../traffic/survey-stream.ts';
import { cutKeySpace, rangeLengthOf } from '../cluster/key-ranges.ts';
import type { ClusterSpec } from '../scenario.ts';

/** In a sweep, a request meets the range of the one before it this much more often than by chance. */
const SWEEP_EXCESS = 0.5;
const MIN_REQUESTS = 100;

/** How the traffic falls on ordered keys. */
export interface RangeSurvey {
  /** Share of the requests for the busiest partition that could be cut further. */
  readonly divisibleShare: number;
  /** Whether the gets or puts of a load visit one range after the other. */
  readonly sweeps: boolean;
  readonly largestBytes: number;
}

/** Undefined for hashed keys. */
export function surveyRanges(cluster: ClusterSpec, plan: TrafficPlan): RangeSurvey | undefined {
  if (cluster.keyLayout !== 'ordered') return undefined;
  const partitions = cutKeySpace(cluster, plan);
  const layout = orderedLayout(partitions);
  const length = rangeLengthOf(cluster);
  const rangeOf = (key: string) => Math.floor(layout(key, cluster.partitions) / length);
  const walks = ['get', 'put'].flatMap((op) => plan.loads(surveyStream).map(({ source }) => walk(source, op, rangeOf)));
  const busiest = partitions.reduce((most, each) => (each.isDivisible ? Math.max(most, each.requests) : most), 0);
  return {
    divisibleShare: busiest / Math.max(1, sumSimple(partitions.map(({ requests }) => requests))),
    sweeps: walks.some(({ sweeps }) => sweeps),
    largestBytes: Math.max(...walks.map(({ largestBytes }) => largestBytes)),
  };
}

function walk(source: TrafficSource, op: string, rangeOf: (key: string) => number) {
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
  return { largestBytes, sweeps: requests >= MIN_REQUESTS && stays - byChance > SWEEP_EXCESS * requests };
}
