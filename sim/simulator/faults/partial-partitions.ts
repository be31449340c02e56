import type { RandomStream } from '../../host.ts';
import type { SimulatedNode } from '../node.ts';
import { defineFault } from './fault.ts';
import { startNetworkPartition } from './shared/network-partition.ts';

/** Two halves that only one node in the middle still connects (Jepsen's bridge). Other nodes are not affected. */
export const bridge = defineFault({
  kind: 'bridge',
  summary:
    'splits the targets at random into two halves that cannot reach each other, and one node that still ' +
    'reaches both',
  counts: 'messages cut off',
  target: 'nodes',
  duration: 'optional',
  params: {},
  describe: ({ target }) => `${target} in two halves with a bridge`,
  start: ({ world, targets, random }) => {
    const [, ...others] = shuffled(targets, random);
    const half = others.length >> 1;
    const sideOf = new Map(others.map((node, i) => [node, i < half]));
    return startNetworkPartition(world, (from, to) => {
      const here = sideOf.get(from);
      const there = sideOf.get(to);
      return here !== undefined && there !== undefined && here !== there;
    });
  },
});

/**
 * Each node reaches a majority, and no two nodes reach the same one (Jepsen's ring of majorities). So every candidate
 * can win an election, and is disturbed by others that do. It needs five nodes or more; three stay fully connected.
 */
export const majorityRing = defineFault({
  kind: 'majority-ring',
  summary:
    'puts the targets in a ring in random order, and lets each reach only its nearest neighbours. Each ' +
    'node then reaches a different majority. It needs five or more targets',
  counts: 'messages cut off',
  target: 'nodes',
  duration: 'optional',
  params: {},
  describe: ({ target }) => `${target} in a ring of majorities`,
  start: ({ world, targets, random }) => {
    const size = targets.length;
    const placeOf = new Map(shuffled(targets, random).map((node, i) => [node, i]));
    // A node reaches this many neighbours on each side, which makes a majority with itself.
    const neighbours = Math.ceil((size >> 1) / 2);
    return startNetworkPartition(world, (from, to) => {
      const here = placeOf.get(from);
      const there = placeOf.get(to);
      if (here === undefined || there === undefined) return false;
      const apart = Math.abs(here - there);
      return Math.min(apart, size - apart) > neighbours;
    });
  },
});

function shuffled(nodes: readonly SimulatedNode[], random: RandomStream): SimulatedNode[] {
  const left = [...nodes];
  const drawn: SimulatedNode[] = [];
  while (left.length > 0) drawn.push(...left.splice(random.below(left.length), 1));
  return drawn;
}
