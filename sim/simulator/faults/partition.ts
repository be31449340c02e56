import type { SimulatedNode } from '../node.ts';
import { defineFault } from './fault.ts';
import { startNetworkPartition } from './shared/network-partition.ts';
import { targetSchema, targetText } from './targets.ts';

/**
 * No message passes between two groups, in either direction. Both still reach all other nodes. A node that a draw or a
 * role puts into both groups stays on the target's side.
 */
export const partition = defineFault({
  kind: 'partition',
  summary: 'cuts two groups off from each other, in both directions; both still reach all other nodes',
  counts: 'messages cut off',
  target: 'nodes',
  duration: 'optional',
  params: { other: targetSchema.describe('the other side') },
  selectors: ['other'],
  describe: ({ target, params }) => `partition between ${target} and ${targetText(params.other)}`,
  start: ({ world, targets, group }) => {
    const { here, there } = sides(targets, group('other'));
    return startNetworkPartition(
      world,
      (from, to) => (here.has(from) && there.has(to)) || (here.has(to) && there.has(from)),
    );
  },
});

/** Messages from one group to another vanish; the other direction works. */
export const oneWayPartition = defineFault({
  kind: 'one-way-partition',
  summary: 'drops the messages from one group to another; the other direction works',
  counts: 'messages cut off',
  target: 'nodes',
  duration: 'optional',
  params: { other: targetSchema.describe('the nodes that the targets cannot reach') },
  selectors: ['other'],
  describe: ({ target, params }) => `nothing from ${target} reaches ${targetText(params.other)}`,
  start: ({ world, targets, group }) => {
    const { here, there } = sides(targets, group('other'));
    return startNetworkPartition(world, (from, to) => here.has(from) && there.has(to));
  },
});

/** No message passes between a group and all other nodes, including nodes that are added later. */
export const isolate = defineFault({
  kind: 'isolate',
  summary: 'cuts a group off from all other nodes, in both directions; links within the group work',
  counts: 'messages cut off',
  target: 'nodes',
  duration: 'optional',
  params: {},
  describe: ({ target }) => `isolate ${target}`,
  start: ({ world, targets }) => {
    const group = new Set(targets);
    return startNetworkPartition(world, (from, to) => group.has(from) !== group.has(to));
  },
});

function sides(targets: readonly SimulatedNode[], others: readonly SimulatedNode[]) {
  const here = new Set(targets);
  return { here, there: new Set(others.filter((node) => !here.has(node))) };
}
