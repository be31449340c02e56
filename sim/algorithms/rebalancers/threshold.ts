import { z } from 'zod';
import type { RebalancerDefinition } from './rebalancer.ts';
import { fullPercent, holdMs, type Layout, type LayoutNode, meanPercent, sized } from './shared/layout.ts';
import { fullBesideMean, layoutRebalancer, whyTooEmpty } from './shared/standstill.ts';

export const DEFAULT_BYTES_PER_NODE = 10 * 1024 * 1024 * 1024;

const options = z.strictObject({
  thresholdPercent: z
    .number()
    .gt(0)
    .max(100)
    .default(10)
    .describe("How far a node's utilisation may be from the mean, in percentage points of capacity."),
  maxBytesPerNode: z
    .number()
    .positive()
    .optional()
    .describe('Most bytes that one node gives or takes in one plan; by default 10 GiB, or the largest replica.'),
  holdMs,
});

type Options = z.output<typeof options>;

/** A node and how many bytes it may still give or take in this iteration. */
interface Party {
  readonly node: LayoutNode;
  left: number;
}

type Matcher = (a: LayoutNode, b: LayoutNode) => boolean;

const matchers: readonly Matcher[] = [(a, b) => a.zone === b.zone && a.rack === b.rack, () => true];

/** Each plan is one iteration of the balancer: pair nodes off, then fill each pair's allowance with partitions. */
function balance(layout: Layout, chosen: Options): void {
  const members = sized(layout);
  const mean = meanPercent(members);
  const { maxBytesPerNode = Math.max(DEFAULT_BYTES_PER_NODE, layout.largestBytes()) } = chosen;
  const over: Party[] = [];
  const above: Party[] = [];
  const below: Party[] = [];
  const under: Party[] = [];
  for (const node of members) {
    const difference = fullPercent(node) - mean;
    const far = Math.abs(difference) > chosen.thresholdPercent;
    const party = { node, left: Math.min(maxBytesPerNode, allowanceOf(node, difference, chosen)) };
    if (difference > 0) (far ? over : above).push(party);
    else (far ? under : below).push(party);
  }
  if (over.length + under.length === 0) return;
  for (const matches of matchers) {
    for (const giver of over) for (const taker of under) exchange(layout, giver, taker, matches);
    for (const giver of over) for (const taker of below) exchange(layout, giver, taker, matches);
    for (const taker of under) for (const giver of above) exchange(layout, giver, taker, matches);
  }
}

function whyNone(layout: Layout, { thresholdPercent }: Options): string {
  const mean = meanPercent(sized(layout));
  const far = sized(layout).filter((node) => Math.abs(fullPercent(node) - mean) > thresholdPercent);
  const limit = `${thresholdPercent} points of the mean utilisation, ${mean.toFixed(1)} %`;
  if (far.length === 0) return whyTooEmpty(layout, thresholdPercent) ?? `every node is within ${limit}`;
  return `${far.length} nodes are not within ${limit}, but no partition is small enough to move without overshooting it, or may go where there is room`;
}

function allowanceOf(node: LayoutNode, difference: number, { thresholdPercent }: Options): number {
  const bytes = (Math.min(thresholdPercent, Math.abs(difference)) * node.capacityBytes) / 100;
  const room = difference < 0 ? node.capacityBytes - Math.max(node.bytes, node.usedBytes) : bytes;
  return Math.min(room, bytes);
}

function exchange(layout: Layout, giver: Party, taker: Party, matches: Matcher): void {
  let allowance = Math.min(giver.left, taker.left);
  if (allowance <= 0 || !matches(giver.node, taker.node) || !layout.mayGive(giver.node, taker.node)) return;
  const { node: from } = giver;
  const { node: to } = taker;
  const why = `${from.id} is fuller than the mean, ${to.id} is emptier`;
  for (const partition of layout.openOn(from)) {
    const step = { partition, from, to };
    if (partition.bytes === 0 || partition.bytes > allowance || !layout.allows(step)) continue;
    layout.plan(step, why);
    allowance -= partition.bytes;
    giver.left -= partition.bytes;
    taker.left -= partition.bytes;
  }
}

/**
 * Moves data from nodes that are fuller than the mean by more than a threshold to emptier ones, and to nodes that are
 * emptier by more than that from fuller ones. Nodes of one rack exchange data first.
 *
 * Differences: HDFS takes the nodes at random, and here they come in the order of their ids. In HDFS a block may exceed
 * a pair's allowance; a partition, which is far larger, must fit into it, so that no node ends up on the other side of
 * the mean. An allowance that a pair cannot use is left to the next pair. An iteration of HDFS ends when all its moves
 * are done; here the next plan may come while they run.
 */
export const threshold: RebalancerDefinition<Options> = {
  name: 'threshold',
  summary: "Moves data until each node's utilisation is within a threshold of the mean, rack by rack first.",
  source: 'HDFS: org.apache.hadoop.hdfs.server.balancer.Balancer, dfs.balancer.max-size-to-move',
  complexity: 'O(nodes × partitions) per plan',
  weakness:
    'The threshold is in points of capacity: a cluster that is nearly empty counts as balanced. Knows capacity, not weight.',
  options,
  create: layoutRebalancer(balance, whyNone, fullBesideMean),
};
