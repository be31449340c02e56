import { z } from 'zod';
import type { RebalancerDefinition } from './rebalancer.ts';
import { holdMs, type Layout, type LayoutNode } from './shared/layout.ts';
import { heatOf, type PartitionRun, runsOn } from './shared/runs.ts';
import { layoutRebalancer, requestsBesideShare } from './shared/standstill.ts';

const options = z.strictObject({
  busy: z
    .number()
    .gt(1)
    .default(1.2)
    .describe('Load, in units of its fair share, beyond which a node gives some of it away.'),
  leastPerS: z
    .number()
    .min(0)
    .default(10)
    .describe('Requests per second below which a node gives nothing away, whatever its share.'),
  holdMs,
});

type Options = z.output<typeof options>;

/** A part that serves less than this share of its node's requests is not worth a move. */
const MIN_SHARE = 0.01;

function balance(layout: Layout, { busy, leastPerS }: Options): void {
  const members = layout.members().filter(({ share }) => share > 0);
  const load = loadAmong(members);
  const isBusy = (node: LayoutNode) => node.heat > leastPerS && load(node) > busy;
  const mayTake = (to: LayoutNode, heat: number) => load(to, heat) <= busy;
  for (const from of members.filter(isBusy).sort((a, b) => load(b) - load(a))) {
    for (let helped = true; helped && isBusy(from);) {
      const coolest = members.filter(({ accepts }) => accepts).sort((a, b) => load(a) - load(b));
      const hottest = runsOn(layout, from).sort((a, b) => heatOf(b, from) - heatOf(a, from));
      helped = hottest.some((run) => relieve(layout, from, run, coolest, mayTake));
    }
  }
}

function whyNone(layout: Layout, { busy, leastPerS }: Options): string {
  const load = loadAmong(layout.members());
  const hot = layout.members().filter((node) => node.heat > leastPerS && load(node) > busy).length;
  const limit = `${busy} × its share of the requests`;
  if (hot === 0) return `no node serves more than ${limit} and ${leastPerS} a second; bytes do not count`;
  return `${hot} nodes serve more than ${limit}, but no part of their ranges fits on another node`;
}

/**
 * Returns a function for a node's load relative to its share among `members`, with `more` requests per second added.
 */
function loadAmong(members: readonly LayoutNode[]): (node: LayoutNode, more?: number) => number {
  const total = members.reduce((sum, { heat }) => sum + heat, 0);
  return (node, more = 0) => (node.heat + more) / (node.share * total);
}

/** Gives as much of the run as can be to the first node that may take it. @returns whether one did. */
function relieve(
  layout: Layout,
  from: LayoutNode,
  run: PartitionRun,
  takers: readonly LayoutNode[],
  mayTake: (to: LayoutNode, heat: number) => boolean,
): boolean {
  for (const to of takers) {
    const part = partThat((heat) => mayTake(to, heat), run, from);
    if (heatOf(part, from) <= MIN_SHARE * from.heat) return false;
    if (!part.every((partition) => layout.allows({ partition, from, to }))) continue;
    const whole = part.length === run.length;
    const why = `${from.id} is busy: ${whole ? 'a range' : `${part.length} of the ${run.length} partitions of a range`} for ${to.id}`;
    for (const partition of part) layout.plan({ partition, from, to }, why, 'heat');
    return true;
  }
  return false;
}

/** Halves the run by heat, cooler half first, until a part fits. Empty if no single partition does. */
function partThat(fits: (heat: number) => boolean, run: PartitionRun, from: LayoutNode): PartitionRun {
  const heat = heatOf(run, from);
  if (fits(heat)) return run;
  if (run.length === 1) return [];
  let before = 0;
  let at = 0;
  for (; at < run.length - 1 && before + heatOf(run.slice(at, at + 1), from) <= heat / 2; at++)
    before += heatOf(run.slice(at, at + 1), from);
  // The partition in which the half lies goes to the cooler side.
  const after = heat - before - heatOf(run.slice(at, at + 1), from);
  const cut = Math.min(run.length - 1, Math.max(1, before <= after ? at + 1 : at));
  const left = run.slice(0, cut);
  const right = run.slice(cut);
  const [cooler, hotter] = heatOf(left, from) <= heatOf(right, from) ? [left, right] : [right, left];
  const part = partThat(fits, cooler, from);
  return part.length > 0 ? part : partThat(fits, hotter, from);
}

/**
 * DynamoDB's balancing by heat: a node that serves more than its share gives away its hottest range. A range that is
 * too hot to move as a whole is split where half of its traffic lies on either side, not in the middle of its keys, as
 * often as needed. If a single partition is too hot, mostly for a single key, it stays, since a split would not help.
 *
 * A range is a run of partitions with the same owners here. The placement `ranges` begins with long ones; with the
 * others this moves single partitions. The paper gives no thresholds. DynamoDB compares a node with the throughput that
 * it is built for, and splits a range for what it consumes, at 3,000 reads per second by its documentation, on any
 * node. A simulated node has no such figure, so the mean is the measure, and a range is split only to be moved.
 */
export const heatSplit: RebalancerDefinition<Options> = {
  name: 'heat-split',
  summary: 'Moves the hottest ranges off busy nodes, and splits those that are too hot to move as one.',
  source:
    'DynamoDB (Elhemali et al., USENIX ATC 2022), sections 4.3 and 4.4: storage nodes balanced by throughput, split for consumption',
  complexity: 'O(moves × nodes × (log nodes + partitions of a node)) per plan',
  weakness: 'One hot key stays as hot as it was, ranges are never merged again, and bytes are ignored.',
  options,
  create: layoutRebalancer(balance, whyNone, requestsBesideShare),
};
