import type { NodeId } from '../../host.ts';
import type { SimulatedNode } from '../../simulator/node.ts';
import type { World } from '../../simulator/world.ts';

/** Whether no fault drops or holds all messages between two nodes, in either direction. */
export function areLinked({ fabric }: World, a: SimulatedNode, b: SimulatedNode): boolean {
  const blocks = (from: SimulatedNode, to: SimulatedNode) =>
    fabric.overlays.active.some((fault) => fault.separates?.(from, to) || fault.holds?.(from, to));
  return a === b || !(blocks(a, b) || blocks(b, a));
}

/** Those of the running callers that are linked to the most running servers, in their order. */
export function bestLinked(world: World, callers: readonly NodeId[], servers: readonly NodeId[]): NodeId[] {
  const running = (ids: readonly NodeId[]) => ids.map((id) => world.node(id)).filter(({ state }) => state === 'up');
  const linksOf = (caller: SimulatedNode) => running(servers).filter((each) => areLinked(world, caller, each)).length;
  const most = Math.max(...running(callers).map(linksOf));
  return running(callers).flatMap((caller) => (linksOf(caller) === most ? caller.id : []));
}
