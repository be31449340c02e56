import { ln } from '../../../base/math.ts';
import type { NodeId } from '../../../host.ts';
import { type DomainLimit, exceedsLimit, shareDomain } from '../../codes/domain-limit.ts';
import { murmur3 } from '../../hashes/hash.ts';
import type { PlacementNode } from '../placement.ts';

const HASHES = 0x1_0000_0000;

/**
 * A placement's owners of a partition, with a substitute for each that exceeds the limit. Placements prefer unused
 * domains, but do not count the shards in a rack or host once all are used.
 */
export function ownersWithinDomainLimit(
  limit: DomainLimit,
  nodes: ReadonlyMap<NodeId, PlacementNode>,
  partition: number,
  owners: readonly NodeId[],
): NodeId[] {
  const kept: PlacementNode[] = [];
  const fits = (node: PlacementNode) => !kept.includes(node) && !exceedsLimit(limit, kept, node);
  const hasOwnHost = (node: PlacementNode) => !kept.some((other) => shareDomain('host', node, other));
  for (const id of owners) {
    const node = nodes.get(id);
    if (node !== undefined && fits(node)) kept.push(node);
  }
  while (kept.length < owners.length) {
    const substitute = draw(nodes, partition, (node) => fits(node) && hasOwnHost(node)) ?? draw(nodes, partition, fits);
    if (substitute === undefined) throw new RangeError(`too few ${limit.level}s for ${owners.length} shards`);
    kept.push(substitute);
  }
  return kept.map(({ id }) => id);
}

/** Weighted rendezvous hashing, so that a change of members changes few substitutes. */
function draw(
  nodes: ReadonlyMap<NodeId, PlacementNode>,
  partition: number,
  isAllowed: (node: PlacementNode) => boolean,
): PlacementNode | undefined {
  let best: { readonly node: PlacementNode; readonly cost: number } | undefined;
  for (const node of nodes.values()) {
    const cost = -ln((murmur3(node.id, partition) + 1) / HASHES) / node.weight;
    if ((best === undefined || cost < best.cost) && isAllowed(node)) best = { node, cost };
  }
  return best?.node;
}
