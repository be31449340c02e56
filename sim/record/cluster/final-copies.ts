import { type ClusterMap, quorumOf } from '../../algorithms/cluster-map.ts';
import { sumOf } from '../../base/collections.ts';
import { roundValue } from '../round.ts';
import type { FinalCopies } from '../schema.ts';

/** The copies that the partitions of a map have; undefined if their number has never changed. */
export function finalCopiesOf(map: ClusterMap): FinalCopies | undefined {
  const { partitions, replication } = map;
  if (map.quorums === undefined) return undefined;
  const narrowest = partitions.reduce((a, b) => (b.replicas.length < a.replicas.length ? b : a));
  const members = map.nodes.filter(
    ({ membership, liveness }) => ['active', 'joining'].includes(membership) && liveness !== 'down',
  );
  return {
    ordered: replication,
    fewest: narrowest.replicas.length,
    mean: roundValue(sumOf(partitions, ({ replicas }) => replicas.length) / partitions.length),
    writeQuorum: quorumOf(map, narrowest) ?? map.quorums.ordered,
    ...(narrowest.replicas.length < replication && members.length < replication && { lacksNodes: true }),
  };
}
