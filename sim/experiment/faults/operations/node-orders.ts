import type { NodeId } from '../../../host.ts';
import type { ActiveFault } from '../../../simulator/faults/fault.ts';
import type { ClusterGetter } from './operated-cluster.ts';
import { AdminCommandSender } from './operator-orders.ts';

/** The common fields of operations that send metadata one order for each target node. */
export const NODE_COMMAND_DEFAULTS = {
  counts: 'orders accepted',
  target: 'nodes',
  duration: 'none',
  params: {},
} as const;

/** Starts an operation by giving one order for each target node. */
export function sendCommandPerNode(
  cluster: ClusterGetter,
  targets: readonly { readonly id: NodeId }[],
  give: (orders: AdminCommandSender, node: NodeId) => void,
): ActiveFault {
  const orders = new AdminCommandSender(cluster());
  for (const { id } of targets) give(orders, id);
  return { stop: () => {}, effects: () => orders.accepted, refusal: () => orders.refusal };
}
