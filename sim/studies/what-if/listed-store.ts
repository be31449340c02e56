import type { Code } from '../../algorithms/codes/code.ts';
import type { Topology } from '../../topology/read.ts';
import type { ReplicaSets } from '../../topology/replica-sets/replica-sets.ts';
import type { Balancing } from '../../topology/systems.ts';
import { partitionsOf, withSets } from './by-rule/cluster.ts';
import { startOf } from './by-rule/start.ts';

/** A listing whose data is placed by its own store's rule. */
export interface ListedStore {
  readonly topology: Topology;
  readonly balancing: Balancing;
  /** The redundancy that the listed counts are taken to have. */
  readonly code: Code;
  /** Replaces the listed number of partitions, shards or blocks. */
  readonly partitions: number | undefined;
}

export function hasFixedPartitions({ kind }: Balancing): boolean {
  return kind === 'largest-partitions' || kind === 'token-ring';
}

/** The replica sets from which `what-if` starts, or those that the same data would have with another redundancy. */
export function listedSets(store: ListedStore, code: Code): ReplicaSets {
  return clusterWith(store, code).sets();
}

export function listedPartitions(store: ListedStore): number {
  const cluster = clusterWith(store, store.code);
  return Math.round(partitionsOf(cluster) / cluster.slices);
}

function clusterWith(store: ListedStore, code: Code) {
  const { topology, balancing } = store;
  const start = (devices: Topology['devices'], { name }: Code) =>
    startOf({ ...topology, devices }, balancing, { cluster: '', code: name }, []).listed;
  const listed = start(topology.devices, store.code);
  // With another redundancy the store would give the nodes other shares.
  const unassigned = topology.devices.map((device) => ({ ...device, assigned: undefined }));
  const cluster = code.name === store.code.name ? listed : start(unassigned, code);
  if (hasFixedPartitions(balancing)) return cluster;
  // HDFS makes one group of k blocks.
  const perGroup = balancing.kind === 'random-blocks' ? code.dataShards / store.code.dataShards : 1;
  const partitions = store.partitions ?? Math.max(1, partitionsOf(listed) / perGroup);
  return withSets({ ...cluster, levels: listed.levels, replicas: partitions * code.width });
}
