import type { ClusterSpec } from './scenario-schema.ts';

/** A joining node writes to a quarter of its share of these, which should pair it with most of the other nodes. */
const PARTITIONS_PER_NODE = 128;
/** More would slow each round of planning. */
const MAX_DEFAULT_PARTITIONS = 4_096;

/** Whether a policy, and not a block's name, gives the partition of what clients write. */
export function placesNewData({ client, settings }: ClusterSpec): boolean {
  return (settings.client['newData'] ?? client?.newData) !== undefined;
}

/** Whether a node that joins is meant to get no old data, so that none is owed to it. */
export function movesOnlyReserved({ rebalancer }: ClusterSpec): boolean {
  return rebalancer.name === 'placement-target' && rebalancer.options['onlyReserved'] === true;
}

/** Gives a cluster that places new data its own defaults, for the fields that are not written. */
export function withNewDataDefaults(cluster: ClusterSpec, isWritten: (field: string) => boolean): ClusterSpec {
  if (!placesNewData(cluster)) return cluster;
  const wanted = Math.min(MAX_DEFAULT_PARTITIONS, PARTITIONS_PER_NODE * (cluster.data.count + cluster.data.standby));
  let { partitions } = cluster;
  if (!isWritten('partitions')) while (partitions < wanted) partitions *= 2;
  const rebalancer = isWritten('rebalancer')
    ? cluster.rebalancer
    : { ...cluster.rebalancer, options: { onlyReserved: true } };
  return { ...cluster, partitions, rebalancer };
}
