import type { NodeId } from '../../../host.ts';
import type { Partition } from '../state/partition.ts';
import type { Leader } from './leader.ts';

/**
 * What becomes of a copy that the owners supersede.
 *
 * - `keep`: too few owners are alive, complete and readable, so repairs may need it.
 * - `release`: the node stops being a holder, and may leave or take another position. Its files stay, since blocks are
 *   lost, and the owner that has their last shards may yet have to swap its disk for an older one.
 * - `delete`: the node deletes its files.
 *
 * The planner asks before it decides a drop, and the collector asks again before it gives the order.
 */
export function fateOfSpareCopy({ state, clock, unreadable }: Leader, partition: Partition) {
  const serves = (node: NodeId) =>
    state.nodes.get(node)?.liveness !== 'down' &&
    unreadable.sinceMs(partition, node) === undefined &&
    partition.incompleteSince(node, clock.nowMs()) === undefined;
  if (partition.replicas.filter(serves).length < state.code.dataShards) return 'keep';
  return partition.lost.size > 0 ? 'release' : 'delete';
}
