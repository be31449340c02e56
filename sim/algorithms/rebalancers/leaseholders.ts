import { z } from 'zod';
import type { RebalancerDefinition, RebalanceView, Standstill } from './rebalancer.ts';
import { evacuate, holdMs, Layout, type LayoutNode, type LayoutPartition, minBy } from './shared/layout.ts';
import { Ranking } from './shared/ranking.ts';
import { replicasBesideShare, requestsBesideShare, standstill } from './shared/standstill.ts';

const options = z.strictObject({
  threshold: z
    .number()
    .gt(0)
    .default(0.1)
    .describe('How far a node may be from the mean, as a share of it, before it is over- or underloaded.'),
  leastDifferencePerS: z
    .number()
    .min(0)
    .default(10)
    .describe('Deviation from the mean, in requests per second, that is always tolerated.'),
  countThreshold: z
    .number()
    .gt(0)
    .max(1)
    .default(0.05)
    .describe('How many replicas more than the mean a node may have, as a share of it; two more in any case.'),
  holdMs,
});

type Options = z.output<typeof options>;

/** Minimum shares of a node's requests for which a lease, or a replica, is worth moving. */
const MIN_LEASE = 0.005;
const MIN_REPLICA = 0.02;

/** The gap that two nodes must have without the moved load, in multiples of the least difference. */
const DIFFERENCE = 2;

/** How far the target of a move may end above its source, in multiples of the least difference. */
const OVERSHOOT = 5;

/** One planning round: leases first, since they cost nothing, then replicas. */
class Round {
  readonly layout: Layout;
  readonly #options: Options;
  readonly #total: number;

  constructor(view: RebalanceView, given: Options) {
    this.#options = given;
    this.layout = new Layout(view, given.holdMs);
    evacuate(this.layout);
    const leaving = this.layout.moves.length;
    const members = this.layout.members();
    this.#total = sumOf(members, 'heat');
    const busiest = members.filter(({ share }) => share > 0).sort((a, b) => b.heat / b.share - a.heat / a.share);
    for (const node of busiest) if (this.#isOver(node)) this.#relieve(node);
    // New nodes have no load, and get their share of the data by this.
    if (this.layout.transfers.length + this.layout.moves.length === leaving)
      evenCounts(this.layout, given.countThreshold, (node, more) => !this.#isOver(node, more));
  }

  #relieve(node: LayoutNode): void {
    const led = this.layout.openOn(node).filter(({ owners }) => owners[0] === node);
    const hottest = led.sort((a, b) => heatOf(b) - heatOf(a) || a.number - b.number);
    const rest = hottest.filter((partition) => !this.#isOver(node) || !this.#transferLease(partition, node));
    for (const partition of rest) if (this.#isOver(node)) this.#moveReplica(partition, node);
  }

  #transferLease(partition: LayoutPartition, from: LayoutNode): boolean {
    const followers = partition.owners.filter((to) => to !== from && to.accepts);
    const moving = (to: LayoutNode) => heatOf(partition) - (partition.heat[partition.owners.indexOf(to)] ?? 0);
    const to = this.#bestTarget(from, followers, moving, MIN_LEASE);
    if (to === undefined || !this.layout.mayPrefer(partition)) return false;
    const why = `${from.id} serves ${from.heat.toFixed(0)} requests a second, ${to.id} ${to.heat.toFixed(0)}`;
    this.layout.prefer(partition, to, why);
    return true;
  }

  #moveReplica(partition: LayoutPartition, from: LayoutNode): void {
    const heat = heatOf(partition);
    if (heat < MIN_REPLICA * from.heat) return;
    const targets = this.layout.nodes.filter((to) => this.layout.allows({ partition, from, to }));
    const to = this.#bestTarget(from, targets, () => heat, MIN_REPLICA);
    if (to === undefined || this.#lead(from, to) + OVERSHOOT * this.#options.leastDifferencePerS < 2 * heat) return;
    this.layout.plan(
      { partition, from, to },
      `${from.id} is overloaded, and no other replica can take the lease`,
      'heat',
    );
  }

  /**
   * The coolest candidate, if it serves clearly less than `from` would keep, and `from` is overloaded even relative to
   * the candidates.
   *
   * @param moving - The load that would move.
   * @param least - The minimum of `moving`, as a share of the load of `from`.
   */
  #bestTarget(
    from: LayoutNode,
    candidates: readonly LayoutNode[],
    moving: (to: LayoutNode) => number,
    least: number,
  ): LayoutNode | undefined {
    const to = minBy(candidates, ({ heat, share }) => heat / share);
    if (to === undefined || moving(to) < least * from.heat) return undefined;
    const isFar = this.#lead(from, to) - moving(to) >= DIFFERENCE * this.#options.leastDifferencePerS;
    return isFar && this.#isOver(from, 0, [from, ...candidates]) ? to : undefined;
  }

  /** How much more `from` serves, both measured from the mean. */
  #lead(from: LayoutNode, to: LayoutNode): number {
    return from.heat - this.#mean(from) - (to.heat - this.#mean(to));
  }

  #mean({ share }: LayoutNode): number {
    return share * this.#total;
  }

  /** Whether the node, with `more` requests per second, is overloaded relative to `among` (all nodes by default). */
  #isOver(node: LayoutNode, more = 0, among?: readonly LayoutNode[]): boolean {
    const mean = among === undefined ? this.#mean(node) : (node.share * sumOf(among, 'heat')) / sumOf(among, 'share');
    return node.heat + more > mean + Math.max(this.#options.threshold * mean, this.#options.leastDifferencePerS);
  }
}

function whyNone(view: RebalanceView, { threshold, leastDifferencePerS, countThreshold }: Options): Standstill {
  const replicas = view.partitions.reduce((sum, partition) => sum + partition.replicas.length, 0);
  return standstill(
    view,
    () =>
      `no node that serves over ${100 * threshold} % and ${leastDifferencePerS} requests a second more than its share can hand any over, and replicas are within ${100 * countThreshold} %, or two, of each share as far as load allows; bytes do not count`,
    (node, layout) =>
      `${requestsBesideShare(node, layout)}; ${replicasBesideShare(node.replicas, node.replicas - node.share * replicas)}`,
  );
}

/** The leaseholder's load. */
function heatOf({ heat }: LayoutPartition): number {
  return heat[0] ?? 0;
}

function sumOf(nodes: readonly LayoutNode[], what: 'heat' | 'share'): number {
  return nodes.reduce((sum, node) => sum + node[what], 0);
}

/**
 * CockroachDB's balancing by load. An overloaded node first hands over leases, which costs nothing: its hottest
 * partitions first, each to the least loaded of the other replicas. If no replica can take a lease, the replica itself
 * moves to the least loaded node. Beside that the number of replicas is evened out, as by CockroachDB's replicate
 * queue.
 *
 * The lease is the first place in the cluster map here. It has an effect only with a balancer that follows it: choose
 * `primary-first`.
 *
 * Differences: in CockroachDB each store balances itself, once a minute; here the leader goes through all of them.
 * There a store must be 100 queries per second off the mean, since it serves thousands; that limit and those that
 * follow from it are scaled here. Since 23.1 it goes by CPU time by default, with queries as an option; data nodes here
 * report no CPU time by partition. Writes stay with all replicas and do not move with a lease. CockroachDB may also
 * move other replicas of a hot range if their stores are overloaded; here only the leaseholder's moves, and never to a
 * node that would become much hotter than its own is then. CockroachDB dropped that limit with 22.2, after which a
 * range that is too hot for any store may wander. Counts are evened out after the load, the coolest partitions first
 * and none that would overload its new node, while the replicate queue ignores load. Leases are not evened out by
 * number.
 */
export const leaseholders: RebalancerDefinition<Options> = {
  name: 'leaseholders',
  summary: 'Takes leases, then replicas, off nodes that serve more than the mean; evens out the number of replicas.',
  source:
    'CockroachDB: StoreRebalancer and bestStoreToMinimizeLoadDelta (pkg/kv/kvserver, 24.3), and the replicate queue’s range count',
  complexity: 'O(partitions × nodes) per plan',
  weakness:
    'A partition that is too hot for any node stays where it is; without a balancer that honours leases half of it is idle.',
  options,
  create: (_context, chosen) => {
    /** The planner asks for the moves and the leases of one view. */
    let last: { readonly view: RebalanceView; readonly layout: Layout } | undefined;
    const layoutOf = (view: RebalanceView) => {
      if (last?.view !== view) last = { view, layout: new Round(view, chosen).layout };
      return last.layout;
    };
    return {
      plan: (view) => layoutOf(view).moves,
      serve: (view) => layoutOf(view).transfers,
      whyNone: (view) => whyNone(view, chosen),
    };
  },
};

/** A node never has too many or too few replicas while it is within this many of its share. */
const MIN_MARGIN = 2;

/** Whether a node may serve this many requests per second more. */
type MayServe = (node: LayoutNode, more: number) => boolean;

/**
 * Plans moves until no node has more or fewer replicas than its share by more than a margin. The coolest partitions go
 * first, and a partition with traffic never goes to a node that may not serve it as well. So this cannot undo moves for
 * load, nor the other way round.
 *
 * @param threshold - The margin as a part of the share.
 */
function evenCounts(layout: Layout, threshold: number, mayServe: MayServe): void {
  const members = layout.members();
  const replicas = members.reduce((sum, node) => sum + node.replicas, 0);
  const excess = (node: LayoutNode) => node.replicas - node.share * replicas;
  const margin = (node: LayoutNode) => Math.max(MIN_MARGIN, threshold * node.share * replicas);
  const byExcess = new Ranking(members, (node) => -excess(node));
  const giveOne = (from: LayoutNode): boolean => {
    const mayTake = (to: LayoutNode) => excess(to) < 0 && excess(from) - excess(to) > 1;
    const to = byExcess.items.findLast((node) => mayTake(node) && moveCoolest(layout, from, node, mayServe));
    if (to !== undefined) byExcess.update(from, to);
    return to !== undefined;
  };
  for (let moved = true; moved;) {
    const anyLacks = byExcess.items.findLast((node) => node.accepts && excess(node) < -margin(node)) !== undefined;
    moved = byExcess.items.some((from) => excess(from) > (anyLacks ? 0 : margin(from)) && giveOne(from));
  }
}

function moveCoolest(layout: Layout, from: LayoutNode, to: LayoutNode, mayServe: MayServe): boolean {
  if (!layout.mayGive(from, to)) return false;
  const served = ({ owners, heat }: LayoutPartition) => heat[owners.indexOf(from)] ?? 0;
  let coolest: LayoutPartition | undefined;
  for (const partition of layout.openOn(from)) {
    if (coolest !== undefined && served(partition) >= served(coolest)) continue;
    if (layout.allows({ partition, from, to })) coolest = partition;
  }
  if (coolest === undefined || (served(coolest) > 0 && !mayServe(to, served(coolest)))) return false;
  layout.plan({ partition: coolest, from, to }, `${from.id} has more replicas than its share, ${to.id} fewer`);
  return true;
}
