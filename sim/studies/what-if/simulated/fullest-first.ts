import { z } from 'zod';
import type { RebalancerDefinition } from '../../../algorithms/rebalancers/rebalancer.ts';
import {
  fullPercent,
  holdMs,
  type Layout,
  type LayoutNode,
  sized,
} from '../../../algorithms/rebalancers/shared/layout.ts';
import { fullBesideMean, layoutRebalancer } from '../../../algorithms/rebalancers/shared/standstill.ts';
import type { InitialClusterState } from '../../../experiment/long-run/start/start.ts';

type FillOf = (node: LayoutNode, moreBytes?: number) => number;

/**
 * Gives a long run a rebalancer that moves shards off the fullest disk until that disk is at `goalPercent`, or no move
 * helps.
 */
export function withFullestFirst(start: InitialClusterState, goalPercent: number): InitialClusterState {
  // A listed fill is not a whole number of shards, which leaves a remainder. A negative remainder fades as shards
  // leave, so it is ignored.
  const rests = new Map(start.usedBytes);
  for (const id of start.owners.flat()) rests.set(id, (rests.get(id) ?? 0) - start.sizes.meanBytes);
  const fillOf: FillOf = (node, moreBytes = 0) => fullPercent(node, Math.max(0, rests.get(node.id) ?? 0) + moreBytes);
  const definition: RebalancerDefinition<{ holdMs?: number | undefined }> = {
    name: 'fullest-first',
    summary: 'Moves shards from the fullest disk to the one that ends emptiest.',
    source: 'evenkeel',
    complexity: 'O(nodes log nodes) per move',
    weakness: 'Knows capacity, not weight.',
    options: z.strictObject({ holdMs }),
    create: layoutRebalancer(
      (layout) => relieveFullestDisks(layout, fillOf, goalPercent),
      () => 'no disk can take a shard of the fullest',
      fullBesideMean,
    ),
  };
  return { ...start, settings: { ...start.settings, rebalancer: { name: definition, options: {} } } };
}

function relieveFullestDisks(layout: Layout, fillOf: FillOf, goalPercent: number): void {
  const nodes = sized(layout);
  const shardBytes = layout.largestBytes();
  for (;;) {
    const from = nodes.reduce((a, b) => (fillOf(b) > fillOf(a) ? b : a));
    if (fillOf(from) <= goalPercent) return;
    const open = layout.openOn(from);
    const shardFor = (to: LayoutNode) => open.find((partition) => layout.allows({ partition, from, to }));
    nodes.sort((a, b) => fillOf(a, shardBytes) - fillOf(b, shardBytes));
    const to = nodes.find((node) => fillOf(node, shardBytes) < fillOf(from) && shardFor(node));
    const partition = to && shardFor(to);
    if (!to || !partition) return;
    layout.plan({ partition, from, to }, `${from.id} is the fullest`);
  }
}
