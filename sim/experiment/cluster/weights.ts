import { median } from 'simple-statistics';
import { placements } from '../../algorithms/placements/registry.ts';
import { acceptingUnequalWeights } from '../../algorithms/placements/shared/equal-weights.ts';
import { mapValues } from '../../base/collections.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { isImported } from './components.ts';
import { mergeMachineSpec } from './machines.ts';

/** A new disk that is within this share of an imported cluster's usual one has its weight. */
const USUAL_WITHIN = 0.02;

/** Gives each data node without a weight one that follows its capacity, as operators do. */
export function withWeightsByCapacity(cluster: ClusterSpec, hasSharedWeight: boolean): ClusterSpec {
  const { data } = cluster;
  const isListed = isImported(cluster);
  if (hasSharedWeight && !isListed) return cluster;
  const unitBytes = isListed ? bytesPerListedWeight(data) : bytesOfUsualDisk(data);
  const overrides = mapValues(data.overrides, (node) => {
    if (node.weight !== undefined || node.name !== undefined || !node.disk?.capacity) return node;
    const weight = Number((node.disk.capacity / unitBytes).toPrecision(6));
    const isUsual = Math.abs(weight / data.weight - 1) <= (isListed ? USUAL_WITHIN : 0);
    return isUsual || !(weight > 0) ? node : { ...node, weight };
  });
  if (Object.entries(overrides).every(([id, node]) => node === data.overrides[id])) return cluster;
  // Nobody asked for these weights, so a placement that cannot honour them runs, and its figures show the price.
  const { name, options } = cluster.placement;
  const schema = (typeof name === 'string' ? placements.get(name) : name)?.options;
  const placement = { ...cluster.placement, options: acceptingUnequalWeights(schema, options) };
  return { ...cluster, placement, data: { ...data, overrides } };
}

/** A weight of 1 stands for the capacity under `cluster.data.disk`, or for the first disk if every node has its own. */
function bytesOfUsualDisk(data: ClusterSpec['data']): number {
  const sized = Object.values(data.overrides).filter(({ disk }) => disk?.capacity !== undefined);
  const isShared = data.disk?.capacity !== undefined || sized.length < data.count + data.standby;
  return mergeMachineSpec('data', data, isShared ? {} : data.overrides['data-1']).disk.capacityBytes;
}

function bytesPerListedWeight(data: ClusterSpec['data']): number {
  const listed = Object.values(data.overrides).filter(({ name }) => name !== undefined);
  return median(
    listed.map((node) => mergeMachineSpec('data', data, node).disk.capacityBytes / (node.weight ?? data.weight)),
  );
}
