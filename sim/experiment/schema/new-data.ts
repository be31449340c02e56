import type { ClusterSpec } from './scenario-schema.ts';

/**
 * The default number of partitions per node. A joining node writes to a quarter of its share, which should pair it with
 * most of the other nodes.
 */
const PARTITIONS_PER_NODE = 128;
/** The cap on the default number of partitions. More would slow each round of planning. */
const MAX_DEFAULT_PARTITIONS = 4_096;

/**
 * Whether a policy chooses the partition of each new block, instead of the partition following from the block's name.
 */
export function hasNewDataPolicy({ client, settings }: Pick<ClusterSpec, 'client' | 'settings'>): boolean {
  return (settings.client['newData'] ?? client?.newData) !== undefined;
}

/**
 * Whether the rebalancer is set to leave existing data in place when a node joins, so that the node is due no share of
 * it.
 */
export function skipsRebalanceOnJoin({ rebalancer }: ClusterSpec): boolean {
  return rebalancer.name === 'placement-target' && rebalancer.options['onlyReserved'] === true;
}

/** Applies the defaults for `partitions` and `rebalancer` of a cluster that places new data by a policy. */
export function withNewDataPolicyDefaults(cluster: ClusterSpec, isWritten: (field: string) => boolean): ClusterSpec {
  if (!hasNewDataPolicy(cluster)) return cluster;
  const wanted = Math.min(MAX_DEFAULT_PARTITIONS, PARTITIONS_PER_NODE * (cluster.data.count + cluster.data.standby));
  let { partitions } = cluster;
  if (!isWritten('partitions')) while (partitions < wanted) partitions *= 2;
  const rebalancer = isWritten('rebalancer')
    ? cluster.rebalancer
    : { ...cluster.rebalancer, options: { onlyReserved: true } };
  return { ...cluster, partitions, rebalancer };
}
