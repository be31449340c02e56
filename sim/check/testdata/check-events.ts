import type { ClusterMap, WriteQuorums } from '../../algorithms/cluster-map.ts';
import type { OperationEndEvent } from '../../record/operations.ts';
import type { Check } from '../check.ts';

/** Formats a check's verdict and detail as one line. */
export function verdictLine(check: Pick<Check, 'result'>): string {
  const { verdict, detail } = check.result();
  return `${verdict}: ${detail}`;
}

/** Builds an operation event: a successful get of key `k` that took 10 ms, with `change` applied. */
export function operation(change: Partial<OperationEndEvent>): OperationEndEvent {
  return {
    kind: 'operation',
    op: 'get',
    key: 'k',
    status: 'ok',
    missing: false,
    startedMs: 0,
    latencyMs: 10,
    sizeBytes: 1,
    generation: 0,
    checksum: 0,
    attempts: 1,
    metadataAttempts: 1,
    error: '',
    ...change,
  };
}

/** Builds a cluster map of four equal nodes, a to d, each in its own zone. `partitions` lists the replica sets. */
export function mapOf(epoch: number, partitions: readonly (readonly string[])[], replication = 1): ClusterMap {
  const ids = ['a', 'b', 'c', 'd'];
  return {
    epoch,
    replication,
    nodes: ids.map((id) => ({
      id,
      zone: `zone-${id}`,
      rack: 'r',
      host: id,
      weight: 1,
      gray: false,
      liveness: 'up',
      membership: 'active',
      fullness: 'ok',
    })),
    partitions: partitions.map((replicas) => ({ replicas, joining: [] })),
  };
}

/** Like {@link mapOf}, after an order to change the number of copies. */
export function orderedMapOf(
  epoch: number,
  partitions: readonly (readonly string[])[],
  replication: number,
  quorums: WriteQuorums,
): ClusterMap {
  return { ...mapOf(epoch, partitions, replication), quorums };
}
