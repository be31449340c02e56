import { z } from 'zod';
import type { NodeId } from '../../host.ts';
import type { RebalancerDefinition, RebalanceView } from './rebalancer.ts';
import {
  fullPercent,
  holdMs,
  type Layout,
  type LayoutNode,
  type LayoutPartition,
  meanPercent,
  type Step,
  sized,
} from './shared/layout.ts';
import { fullBesideMean, layoutRebalancer, whyTooEmpty } from './shared/standstill.ts';

const GIB = 1024 * 1024 * 1024;

const options = z.strictObject({
  thresholdPercent: z
    .number()
    .min(0)
    .max(100)
    .default(10)
    .describe("How far a node's utilisation may be from the mean, in percentage points of capacity."),
  maxInvolvedPercent: z
    .number()
    .min(0)
    .max(100)
    .default(20)
    .describe('Share of the nodes that give or take data at once; a move takes two.'),
  maxBytes: z
    .number()
    .positive()
    .optional()
    .describe('Maximum bytes in flight; by default 500 GiB, or the largest replica.'),
  maxBytesEntering: z
    .number()
    .positive()
    .optional()
    .describe('Maximum bytes in flight to one node; by default 26 GiB, or the largest replica.'),
  maxBytesLeaving: z
    .number()
    .positive()
    .optional()
    .describe('Maximum bytes in flight from one node; by default 26 GiB, or the largest replica.'),
  holdMs,
});

type Options = z.output<typeof options>;

/** The sources and targets of open and planned moves. */
class Iteration {
  readonly leaving = new Map<NodeId, number>();
  readonly entering = new Map<NodeId, number>();
  bytes = 0;

  constructor({ nodes, partitions }: RebalanceView) {
    const members = new Set(nodes.flatMap(({ id, membership }) => (membership === 'draining' ? [] : [id])));
    for (const { leaving, joining, bytes } of partitions)
      for (const to of joining) if (leaving !== undefined && members.has(leaving)) this.add(leaving, to, bytes);
  }

  get involved(): number {
    return this.leaving.size + this.entering.size;
  }

  add(from: NodeId, to: NodeId, bytes: number): void {
    this.leaving.set(from, (this.leaving.get(from) ?? 0) + bytes);
    this.entering.set(to, (this.entering.get(to) ?? 0) + bytes);
    this.bytes += bytes;
  }
}

function balance(layout: Layout, chosen: Options, view: RebalanceView): void {
  const unbalanced = classify(layout, chosen);
  const { maxInvolved, over, under } = unbalanced;
  const iteration = new Iteration(view);
  const caps = capsOf(chosen, layout.largestBytes());
  const sources = new Set(over);
  while (sources.size > 0) {
    const { involved } = iteration;
    if (involved >= maxInvolved) for (const node of sources) if (!iteration.leaving.has(node.id)) sources.delete(node);
    const [from] = fullestFirst([...sources]);
    if (from === undefined) break;
    const targets = under.filter(({ id }) => involved + 1 < maxInvolved || iteration.entering.has(id));
    const step = stepFrom(from, targets, layout, unbalanced, iteration, caps);
    if (step === undefined) sources.delete(from);
    else {
      iteration.add(from.id, step.to.id, step.partition.bytes);
      layout.plan(step, `${from.id} is too full, ${step.to.id} is the emptiest that may take it`);
    }
  }
}

/** Ozone's defaults suit containers of 5 GB. Below one replica they would let nothing move. */
export function capsOf({ maxBytes, maxBytesEntering, maxBytesLeaving }: Partial<Options>, replicaBytes: number) {
  return {
    maxBytes: maxBytes ?? Math.max(500 * GIB, replicaBytes),
    maxBytesEntering: maxBytesEntering ?? Math.max(26 * GIB, replicaBytes),
    maxBytesLeaving: maxBytesLeaving ?? Math.max(26 * GIB, replicaBytes),
  };
}

function whyNone(layout: Layout, chosen: Options): string {
  const { thresholdPercent, maxInvolvedPercent } = chosen;
  const { members, maxInvolved, over, under } = classify(layout, chosen);
  const mean = `the mean utilisation, ${meanPercent(members).toFixed(1)} %`;
  if (over.length + under.length === 0)
    return whyTooEmpty(layout, thresholdPercent) ?? `every node is within ${thresholdPercent} points of ${mean}`;
  if (over.length === 0 || under.length === 0)
    return `data moves only from nodes that are more than ${thresholdPercent} points above ${mean}, to nodes that are as far below it, and no node is so far ${over.length === 0 ? 'above' : 'below'} it`;
  if (maxInvolved < 2)
    return `a move involves two nodes, and ${maxInvolvedPercent} % of ${members.length} (maxInvolvedPercent) is less`;
  return `${over.length} nodes are too full and ${under.length} too empty, but no partition is small enough to move between them, or may go where there is room`;
}

function classify(layout: Layout, { thresholdPercent, maxInvolvedPercent }: Options) {
  const members = sized(layout);
  const mean = meanPercent(members);
  const lower = mean - thresholdPercent;
  const upper = mean + thresholdPercent;
  const over = members.filter((node) => fullPercent(node) > upper);
  const maxInvolved = Math.floor((maxInvolvedPercent * members.length) / 100);
  return { members, maxInvolved, lower, upper, over, under: members.filter((node) => fullPercent(node) < lower) };
}

/** The largest partition that may leave the node, to the emptiest target that may take it. */
function stepFrom(
  from: LayoutNode,
  targets: readonly LayoutNode[],
  layout: Layout,
  { lower, upper }: ReturnType<typeof classify>,
  { leaving, entering, bytes: inFlight }: Iteration,
  { maxBytes, maxBytesEntering, maxBytesLeaving }: ReturnType<typeof capsOf>,
): Step | undefined {
  const takers = fullestFirst(targets).reverse();
  for (const partition of layout.openOn(from).sort(largestFirst)) {
    const { bytes } = partition;
    if (bytes === 0 || inFlight + bytes > maxBytes || fullPercent(from, -bytes) < lower) continue;
    if ((leaving.get(from.id) ?? 0) + bytes > maxBytesLeaving) continue;
    const to = takers.find(
      (node) =>
        (entering.get(node.id) ?? 0) + bytes <= maxBytesEntering &&
        fullPercent(node, bytes) <= upper &&
        layout.allows({ partition, from, to: node }),
    );
    if (to !== undefined) return { partition, from, to };
  }
  return undefined;
}

function fullestFirst(nodes: readonly LayoutNode[]): LayoutNode[] {
  return [...nodes].sort((a, b) => fullPercent(b) - fullPercent(a));
}

function largestFirst(a: LayoutPartition, b: LayoutPartition): number {
  return b.bytes - a.bytes || b.number - a.number;
}

/**
 * Moves data from nodes whose utilisation is above the mean by more than a threshold to those that are below it by more
 * than that: the largest partition of the fullest node to the emptiest one. Few nodes take part at once, so that the
 * others serve undisturbed.
 *
 * In Ozone limits hold for an iteration, and the next begins 70 minutes after its moves are done. Here they hold for
 * what is on its way, and the next plan may come at once. Utilisation there is all that is used of a disk; here it is
 * what the partitions fill, since a disk is cleaned up only some time after a move.
 */
export const containerBalancer: RebalancerDefinition<Options> = {
  name: 'container-balancer',
  summary:
    'Moves the largest partitions off nodes far above the mean utilisation to nodes far below it, few nodes at a time.',
  source: 'Apache Ozone 2.2: ContainerBalancerTask, FindSourceGreedy, FindTargetGreedyByUsageInfo',
  complexity: 'O(moves × nodes × partitions of a node) per plan',
  weakness:
    'By default it moves nothing in a cluster of fewer than ten nodes, nor where nodes are too full but none is too empty. Knows capacity, not weight.',
  options,
  create: layoutRebalancer(balance, whyNone, fullBesideMean),
};
