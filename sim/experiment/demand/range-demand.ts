import { sumSimple } from 'simple-statistics';
import type { TrafficPlan } from '../../traffic/plan.ts';
import { previewStream } from '../../traffic/preview-stream.ts';
import { keyLayoutOf, partitionsPerRangeOf } from '../cluster/key-ranges.ts';
import { defaultDataMachine } from '../cluster/machines.ts';
import { serviceTimeEstimator } from '../cluster/work.ts';
import { redundancySchemeOf } from '../schema/cluster-code.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';

/** Estimates the utilisation of the nodes that hold the busiest key range, assuming that all other load is even. */
export function busiestRangeUtilisation(cluster: ClusterSpec, plan: TrafficPlan): number {
  const layout = keyLayoutOf(cluster, plan);
  const length = partitionsPerRangeOf(cluster);
  const { dataShards, width } = redundancySchemeOf(cluster);
  const workMs = serviceTimeEstimator(defaultDataMachine(cluster));
  const byRange = new Array<number>(Math.ceil(cluster.partitions / length)).fill(0);
  for (const { source } of plan.loads(previewStream)) {
    for (let request = source.next(); request !== undefined; request = source.next()) {
      const { op, key, sizeBytes, detail } = request;
      if (op !== 'get' && op !== 'put') continue;
      const bytes = (detail?.range?.lengthBytes ?? sizeBytes) / dataShards;
      const range = Math.floor(layout(key, cluster.partitions) / length);
      const ms = op === 'get' ? dataShards * workMs('read', bytes) : width * workMs('write', bytes);
      byRange[range] = (byRange[range] ?? 0) + ms;
    }
  }
  const mostMs = byRange.reduce((most, ms) => Math.max(most, ms));
  return (mostMs / width + (sumSimple(byRange) - mostMs) / cluster.data.count) / plan.durationMs;
}
