import { murmur3 } from '../../hashes/hash.ts';
import type { Placement, PlacementNode } from '../placement.ts';
import { Spread } from './spread.ts';

/**
 * A placement that gives each partition to the nodes of highest score, in distinct zones, racks and hosts as far as
 * there are enough.
 *
 * @example `placementByScore(nodes, (node, partition) => murmur3(node.id, partition))`
 */
export function placementByScore(
  nodes: readonly PlacementNode[],
  score: (node: PlacementNode, partition: number) => number,
): Placement {
  const spread = new Spread(nodes);
  return {
    replicas(partition, count) {
      const ranked = nodes.map((node, at) => ({ at, score: score(node, partition) })).sort((a, b) => a.score - b.score);
      return spread.pick({ next: () => ranked.pop()?.at ?? -1 }, count);
    },
  };
}

/** A hash that is uniform between 0 and 1, and is neither. */
export function hashFraction(text: string, seed = 0): number {
  return (murmur3(text, seed) + 0.5) / 0x100000000;
}
