import { placements } from '../../algorithms/placements/registry.ts';
import { acceptingUnequalWeights } from '../../algorithms/placements/shared/equal-weights.ts';
import { mapValues } from '../../base/collections.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { mergeMachineSpec } from './machines.ts';

/**
 * Gives each data node without a weight one that follows its capacity, as operators do. A weight of 1 stands for the
 * capacity under `cluster.data.disk`, or for that of the first disk if every node has its own.
 */
export function withWeightsByCapacity(cluster: ClusterSpec): ClusterSpec {
  const { data } = cluster;
  const sized = Object.values(data.overrides).filter(({ disk }) => disk?.capacity !== undefined);
  const isShared = data.disk?.capacity !== undefined || sized.length < data.count + data.standby;
  const unitBytes = mergeMachineSpec('data', data, isShared ? {} : data.overrides['data-1']).disk.capacityBytes;
  const overrides = mapValues(data.overrides, (node) => {
    const weight = Number(((node.disk?.capacity ?? unitBytes) / unitBytes).toPrecision(6));
    return node.weight === undefined && weight > 0 && weight !== 1 ? { ...node, weight } : node;
  });
  if (Object.entries(overrides).every(([id, node]) => node === data.overrides[id])) return cluster;
  // Nobody asked for these weights, so a placement that cannot honour them runs, and its figures show the price.
  const { name, options } = cluster.placement;
  const schema = (typeof name === 'string' ? placements.get(name) : name)?.options;
  const placement = { ...cluster.placement, options: acceptingUnequalWeights(schema, options) };
  return { ...cluster, placement, data: { ...data, overrides } };
}
