import type { NodeId } from '../../host.ts';
import type { SimulatedNode } from '../../simulator/node.ts';
import type { World } from '../../simulator/world.ts';

/**
 * The data nodes that no client reaches through any running gateway. If clients reach no gateway at all, that is an
 * outage of the gateways, and says nothing about replicas.
 */
export function unreachableDataNodes(world: World): ReadonlySet<NodeId> {
  const cuts = world.fabric.overlays.active.filter(({ separates }) => separates !== undefined);
  if (cuts.length === 0) return new Set();
  const withRole = (role: string) => world.nodes().filter(({ spec }) => spec.role === role);
  const reaches = (a: SimulatedNode, peers: readonly SimulatedNode[]) =>
    peers.some((b) => !cuts.some((cut) => cut.separates?.(a, b) || cut.separates?.(b, a)));
  const clients = withRole('client');
  const reached = withRole('gateway').filter((gateway) => reaches(gateway, clients));
  const running = reached.filter(({ state }) => state === 'up');
  // If all gateways are down, reach is judged from the stopped gateways, so that a cut-off node stays cut off.
  const gateways = [running, reached].find(({ length }) => length > 0) ?? [...withRole('gateway'), ...clients];
  return new Set(withRole('data').flatMap((node) => (reaches(node, gateways) ? [] : node.id)));
}
