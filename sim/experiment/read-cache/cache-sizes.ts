import { mapValues } from '../../base/collections.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import { redundancySchemeOf } from '../schema/cluster-code.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';

/** The mean bytes that a data node stores of the objects that exist at time 0. */
export function bytesPerDataNode(cluster: ClusterSpec, { keySpace }: Pick<TrafficPlan, 'keySpace'>): number {
  let bytes = 0;
  for (const { sizeBytes } of keySpace) bytes += sizeBytes;
  return (bytes * redundancySchemeOf(cluster).overhead) / cluster.data.count;
}

/** Converts each `cacheBytes` that is a percentage into bytes. */
export function withCacheSizes<Scenario extends { readonly cluster: ClusterSpec }>(
  scenario: Scenario,
  plan: Pick<TrafficPlan, 'keySpace'>,
): Scenario {
  const { cluster } = scenario;
  const { data } = cluster;
  if ([data, ...Object.values(data.overrides)].every(({ cacheBytes }) => typeof cacheBytes !== 'string'))
    return scenario;
  const storedBytes = bytesPerDataNode(cluster, plan);
  const sized = <Node extends Pick<typeof data, 'cacheBytes'>>(node: Node): Node =>
    typeof node.cacheBytes === 'string'
      ? { ...node, cacheBytes: Math.round((Number.parseFloat(node.cacheBytes) / 100) * storedBytes) }
      : node;
  return {
    ...scenario,
    cluster: { ...cluster, data: { ...sized(data), overrides: mapValues(data.overrides, sized) } },
  };
}
