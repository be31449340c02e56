import { AggregatorRegistry, Gauge } from 'prom-client';
import type { ClusterSnapshot } from './query-cluster.ts';
import { type ServedNodeStatus, statusOf } from './status.ts';

/**
 * Converts a cluster snapshot to Prometheus metrics. An unknown value gets no sample.
 *
 * @param local - Only the requests of these nodes are included, so that a sum over machines counts each once.
 */
export function metricsOf(snapshot: ClusterSnapshot, local: readonly string[]) {
  const status = statusOf(snapshot);
  const registry = AggregatorRegistry.aggregate(
    local.map((name) => {
      const probed = snapshot.processes.get(name);
      return (probed?.kind === 'process.state' && probed.requests?.metrics) || [];
    }),
  );
  const gauge = (name: string, help: string, labelNames: readonly string[] = []) =>
    new Gauge({ name: `evenkeel_${name}`, help, labelNames, registers: [registry] });
  const ofCluster = (name: string, help: string, value: number | null) => {
    if (value !== null) gauge(name, help).set(value);
  };
  const ofNodes = (name: string, help: string, read: (node: ServedNodeStatus) => number | null) => {
    const metric = gauge(`node_${name}`, help, ['node', 'role']);
    for (const node of status.nodes) {
      const value = node.membership === 'left' ? null : read(node);
      if (value !== null) metric.set({ node: node.name, role: node.role }, value);
    }
  };
  ofCluster('healthy', '1 if the status names no problem.', Number(status.health === 'healthy'));
  ofCluster('map_epoch', 'Version of the cluster map.', status.epoch);
  ofCluster('partitions', 'Partitions of the cluster.', status.partitions);
  ofCluster('partitions_short', 'Partitions that lack a complete copy on a node that is up.', status.partitionsShort);
  ofCluster('lost_blocks', 'Blocks that cannot be read any more.', status.lostBlocks);
  ofCluster('moves', 'Moves and repairs under way.', status.moves?.length ?? null);
  ofNodes('up', '1 if the node answers and is not suspect, down or gray.', ({ state }) => Number(state === 'up'));
  ofNodes('leader', '1 for the leader of metadata.', ({ name, role }) =>
    role === 'metadata' ? Number(name === status.leader) : null,
  );
  ofNodes('used_bytes', 'Bytes that the node keeps on its disk.', ({ usedBytes }) => usedBytes);
  ofNodes('capacity_bytes', 'Bytes that the node may keep.', ({ capacityBytes }) => capacityBytes);
  ofNodes('file_system_free_bytes', 'Free bytes where its folder lies.', (node) => node.fileSystem?.freeBytes ?? null);
  ofNodes('file_system_size_bytes', 'Size of that file system.', (node) => node.fileSystem?.sizeBytes ?? null);
  ofNodes('partitions', 'Partitions of which the node is a replica.', ({ partitions }) => partitions);
  return registry;
}
