import { z } from 'zod';
import { byName } from '../../base/names.ts';
import type { RebalancerDefinition, RebalanceView, Standstill } from './rebalancer.ts';
import { evacuate, holdMs, Layout, type LayoutNode, type LayoutPartition } from './shared/layout.ts';
import { Ranking } from './shared/ranking.ts';
import { heatOf, type PartitionRun, runsOf } from './shared/runs.ts';
import { dataBesideShare, requestsBesideShare, standstill } from './shared/standstill.ts';

const share = (fallback: number) => z.number().min(0).max(1).default(fallback);

const options = z
  .strictObject({
    by: z
      .enum(['requests', 'bytes'])
      .default('requests')
      .describe('What load is: what nodes serve, or what they hold.'),
    churn: share(0.09).describe('Share of all replicas that may be on the move at once: the budget of key churn.'),
    leastGain: z
      .number()
      .min(0)
      .default(0.005)
      .describe(
        'Minimum gain of a move: load taken off the fuller of its two nodes, per partition moved, in units of the mean.',
      ),
    leastPerS: z
      .number()
      .min(0)
      .default(10)
      .describe('Mean requests per second per node below which nothing is moved to balance requests.'),
    mergeAbove: z.int().min(0).default(50).describe('Slices per node beyond which cold neighbours are merged.'),
    mergeChurn: share(0.01).describe('Share of all replicas that merging may move.'),
    splitBelow: z.int().min(1).default(150).describe('Slices per node up to which hot ones are split.'),
    splitFactor: z.number().min(1).default(2).describe('A slice with so many times the mean load of slices is hot.'),
    holdMs,
  })
  .refine(({ mergeAbove, splitBelow }) => mergeAbove <= splitBelow, {
    path: ['mergeAbove'],
    message: 'at most splitBelow',
  });

type Options = z.output<typeof options>;

/** A slice that might leave the most loaded node. */
interface SliceMove {
  readonly slice: PartitionRun;
  readonly from: LayoutNode;
  readonly to: LayoutNode;
}

/**
 * One plan: first the replicas that must leave their node, then the best moves off the most loaded node until the
 * budget is spent; merges if there are no such moves.
 */
class Plan {
  readonly layout: Layout;
  readonly #options: Options;
  readonly #total: number;
  readonly #replicas: number;

  constructor(view: RebalanceView, given: Options) {
    this.#options = given;
    this.layout = new Layout(view, given.holdMs);
    evacuate(this.layout);
    const members = this.layout.members();
    this.#total = this.layout.nodes.reduce((sum, node) => sum + this.#loadOn(node), 0);
    this.#replicas = this.layout.partitions.reduce((sum, { owners }) => sum + owners.length, 0);
    if (given.by === 'requests' && this.#total < given.leastPerS * members.length) return;
    const underWay = view.partitions.reduce((sum, { joining }) => sum + joining.length, 0);
    const planned = this.layout.moves.length;
    this.#move(this.#split(runsOf(this.layout), members.length), given.churn * this.#replicas - underWay);
    if (this.layout.moves.length === planned) this.#merge(members.length);
  }

  /**
   * Brings cold neighbours together, a replica at a time: one slice less for each pair that has the same owners in the
   * end.
   */
  #merge(nodes: number): void {
    const slices = runsOf(this.layout);
    let spare = slices.length - this.#options.mergeAbove * nodes;
    let budget = this.#options.mergeChurn * this.#replicas;
    const mean = this.#total / slices.length;
    for (const [at, slice] of slices.entries()) {
      const next = slices[at + 1];
      if (spare <= 0 || next === undefined || this.#loadOf(slice) + this.#loadOf(next) >= mean) continue;
      const merge = this.#merging(slice, next);
      if (merge === undefined || merge.slice.length > budget) continue;
      this.#carryOut(merge, `a cold slice joins its neighbour on ${merge.to.id}`);
      budget -= merge.slice.length;
      spare -= 1;
    }
  }

  /**
   * The move that gives two slices one owner more in common. It always goes to a node with a lower id, whichever of the
   * two is there: so no number of merges takes a replica back to where it was.
   */
  #merging(one: PartitionRun, other: PartitionRun): SliceMove | undefined {
    const ofOne = ownersBut(one, other);
    const ofOther = ownersBut(other, one);
    const first = ofOne[0];
    const second = ofOther[0];
    if (first === undefined || second === undefined) return undefined;
    const [to, slice, leaving] = first.id < second.id ? [first, other, ofOther] : [second, one, ofOne];
    const moves = leaving.map((from) => ({ slice, from, to })).reverse();
    return moves.find((move) => this.#relative(to, this.#loadOf(slice, move.from)) <= 1 && this.#allows(move));
  }

  /** Halves hot slices, the hottest first: that moves nothing, but parts can go where the whole would be too much. */
  #split(slices: readonly PartitionRun[], nodes: number): PartitionRun[] {
    const hot = (this.#options.splitFactor * this.#total) / slices.length;
    const result = [...slices];
    for (let left = this.#options.splitBelow * nodes - slices.length; left > 0; left--) {
      const loads = result.map((slice) => (slice.length > 1 ? this.#loadOf(slice) : 0));
      const hottest = loads.reduce((best, load, at) => (load > (loads[best] ?? 0) ? at : best), 0);
      const slice = result[hottest];
      if (slice === undefined || (loads[hottest] ?? 0) <= hot) break;
      const half = slice.length >> 1;
      result.splice(hottest, 1, slice.slice(0, half), slice.slice(half));
    }
    return result;
  }

  #move(slices: readonly PartitionRun[], churn: number): void {
    let budget = churn;
    const slicesOn = new Map(this.layout.members().map((node): [LayoutNode, PartitionRun[]] => [node, []]));
    for (const slice of slices) for (const owner of slice[0]?.owners ?? []) slicesOn.get(owner)?.push(slice);
    const byLoad = new Ranking(
      this.layout.members().filter(({ share }) => share > 0),
      (node) => -this.#relative(node),
    );
    for (;;) {
      const [from] = byLoad.items;
      const best = from && this.#best(from, slicesOn.get(from) ?? [], budget);
      if (best === undefined) return;
      budget -= best.slice.length;
      this.#carryOut(best, `the best relief for ${best.from.id}, the most loaded node`);
      byLoad.update(best.from, best.to);
    }
  }

  /**
   * The weight of a move is its benefit, by how much it lowers the fuller of its two nodes, for each key that it
   * churns.
   */
  #best(from: LayoutNode, slices: readonly PartitionRun[], budget: number): SliceMove | undefined {
    const before = this.#relative(from);
    let best: SliceMove | undefined;
    let most = this.#options.leastGain;
    for (const slice of slices) {
      if (slice.length > budget || !slice.every(({ open, owners }) => open && owners.includes(from))) continue;
      const load = this.#loadOf(slice, from);
      const relieved = this.#relative(from, -load);
      for (const to of this.layout.nodes) {
        // No receiver makes a move worth more than the relief of its giver.
        if ((before - relieved) / slice.length <= most) break;
        if (!to.accepts) continue;
        const after = Math.max(relieved, this.#relative(to, load));
        const weight = (before - after) / slice.length;
        if (weight <= most || !this.#allows({ slice, from, to })) continue;
        most = weight;
        best = { slice, from, to };
      }
    }
    return best;
  }

  #allows({ slice, from, to }: SliceMove): boolean {
    return slice.every((partition) => partition.barredFrom !== to.id && this.layout.allows({ partition, from, to }));
  }

  #carryOut({ slice, from, to }: SliceMove, why: string): void {
    const purpose = this.#options.by === 'requests' ? 'heat' : 'load';
    for (const partition of slice) this.layout.plan({ partition, from, to }, why, purpose);
  }

  #loadOn(node: LayoutNode): number {
    return this.#options.by === 'requests' ? node.heat : node.bytes;
  }

  /** A node's load plus `more`, as a multiple of its fair share. */
  #relative(node: LayoutNode, more = 0): number {
    return (this.#loadOn(node) + more) / (node.share * this.#total);
  }

  /** The load of a slice on one node, or on all its nodes. */
  #loadOf(slice: PartitionRun, node?: LayoutNode): number {
    if (this.#options.by === 'requests') return heatOf(slice, node);
    const size = ({ bytes, owners }: LayoutPartition) => bytes * (node === undefined ? owners.length : 1);
    return slice.reduce((sum, partition) => sum + size(partition), 0);
  }
}

function whyNone(view: RebalanceView, { by, leastPerS, leastGain }: Options): Standstill {
  return standstill(
    view,
    (layout) => {
      const members = layout.members();
      const served = members.reduce((sum, { heat }) => sum + heat, 0);
      if (by === 'requests' && served < leastPerS * members.length)
        return `nodes serve fewer than ${leastPerS} requests a second on average, too few to move anything for`;
      return `no move off the most loaded node lowers the load, in ${by}, by ${leastGain} of the mean a partition, the least that is worth its copies`;
    },
    by === 'requests' ? requestsBesideShare : dataBesideShare,
  );
}

/** The owners of the first run that do not own the second, in the order of ids. */
function ownersBut([here]: PartitionRun, [there]: PartitionRun): LayoutNode[] {
  const owners = here?.owners.filter((owner) => there?.owners.includes(owner) === false) ?? [];
  return owners.sort((a, b) => byName(a.id, b.id));
}

/**
 * Slicer's weighted-move: of all moves off the most loaded node, the one with the most relief for the keys it moves,
 * again and again until a budget is spent. Hot slices are split and cold ones merged, so that slices are neither too
 * coarse nor too many.
 *
 * A slice is a run of partitions with the same owners here. The placement `ranges` begins with long ones, all others
 * with slices of one partition each.
 *
 * Differences, because each move here copies data and Slicer's do not: a move must be worth its bytes; the halves of a
 * split can move in the same plan, which keeps no state; and slices are merged only while nothing has to move for load,
 * onto nodes below their share, while Slicer merges first and up to the load of its busiest task. More copies for hot
 * slices: `hot-keys`.
 *
 * The rule has no memory. Small slices go first, since they move the fewest keys, and may return once a large one could
 * follow. Systems that use it add a pause after each move or a price on it; here the store keeps a slice from returning
 * for a while.
 *
 * The steps and numbers are those that others quote from the paper, whose own text was not at hand: Grafana Mimir's
 * rebalancer, for one.
 */
export const weightedMove: RebalancerDefinition<Options> = {
  name: 'weighted-move',
  summary:
    'Relieves the most loaded node by the moves with the most gain for their churn; merges cold slices, splits hot ones.',
  source: 'Slicer (Adya et al., OSDI 2016), section 4.4.1',
  complexity: 'O(moves × partitions of a node × nodes) per plan',
  weakness:
    'Sees only the most loaded node: if zones or sizes leave that one no move, the others stay as they are. It has no memory: small slices that went first may come back after a while, once a large one could follow.',
  options,
  create: (_context, chosen) => ({
    plan: (view) => new Plan(view, chosen).layout.moves,
    whyNone: (view) => whyNone(view, chosen),
  }),
};
