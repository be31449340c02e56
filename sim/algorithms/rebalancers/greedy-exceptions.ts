import { z } from 'zod';
import type { RebalancerDefinition } from './rebalancer.ts';
import { holdMs, keepsZones, type Layout, type LayoutNode, type LayoutPartition, type Step } from './shared/layout.ts';
import { dataBesideShare, layoutRebalancer, replicasBesideShare } from './shared/standstill.ts';

const options = z.strictObject({
  maxDeviation: z.number().min(1).default(5).describe('Allowed deviation from a node’s fair share, in replicas.'),
  maxChanges: z.int().min(1).default(10).describe('Most exceptions made or undone in one plan.'),
  retries: z
    .int()
    .min(1)
    .default(100)
    .describe('Number of useless candidates after which a plan stops searching from the fullest or the emptiest node.'),
  holdMs,
});

type Options = z.output<typeof options>;

/**
 * How far each member is from the number of replicas that its weight calls for. Computed in single precision and with
 * normalised weights, as in Ceph: rounding decides there whether a node exactly at the limit is beyond it.
 */
class Deviations {
  readonly #members: readonly LayoutNode[];
  readonly #targets: ReadonlyMap<LayoutNode, number>;

  constructor(layout: Layout) {
    this.#members = layout.members();
    const replicas = this.#members.reduce((sum, node) => sum + node.replicas, 0);
    const weight = sumOf(this.#members.map((node) => node.weight));
    const shares = this.#members.map((node) => Math.fround(node.weight / weight));
    const perShare = Math.fround(replicas / sumOf(shares));
    this.#targets = new Map(this.#members.map((node, at) => [node, Math.fround((shares[at] ?? 0) * perShare)]));
  }

  of(node: LayoutNode): number {
    return Math.fround(node.replicas - (this.#targets.get(node) ?? 0));
  }

  /** From the emptiest to the fullest. */
  ordered(): LayoutNode[] {
    return this.#members.toSorted((a, b) => this.of(a) - this.of(b));
  }

  largest(): number {
    return this.#members.reduce((most, node) => Math.max(most, Math.abs(this.of(node))), 0);
  }

  /** Whether the move makes the standard deviation smaller. */
  helps({ from, to }: Step): boolean {
    return this.of(from) - this.of(to) > 1;
  }
}

function sumOf(terms: readonly number[]): number {
  return terms.reduce((sum, term) => Math.fround(sum + term), 0);
}

/** Nodes by how full they are: the fullest first, or the emptiest. */
interface Ranks {
  readonly overfull: readonly LayoutNode[];
  readonly underfull: readonly LayoutNode[];
  readonly moreUnderfull: readonly LayoutNode[];
  /** Zones with an underfull node, in the order in which they are tried. */
  readonly zones: readonly string[];
}

function balance(layout: Layout, { maxDeviation, maxChanges, retries }: Options): void {
  const deviations = new Deviations(layout);
  if (deviations.largest() <= maxDeviation) return;
  const before = layout.moves.length;
  let onlyBack = false;
  for (let changes = 0; changes < maxChanges; changes++) {
    const ranks = rank(layout, deviations, maxDeviation);
    if (ranks === undefined) break;
    const back = backToUnderfull(layout, ranks);
    const candidates =
      onlyBack && ranks.underfull.length > 0 ? [back] : [fromOverfull(layout, ranks, deviations), back];
    const found = firstUseful(candidates, layout, deviations, retries);
    if (found === 'none' && !onlyBack) break;
    if (typeof found === 'string') onlyBack = found === 'out-of-retries' && !onlyBack;
    else layout.plan(found, whyExcepted(found));
  }
  if (layout.moves.length > before) return;
  // Ceph's search found nothing, so try the changes that it skips, as long as a node is beyond the limit.
  for (let changes = 0; changes < maxChanges; changes++) {
    const step = passedOver(layout, deviations, maxDeviation);
    if (step === undefined) return;
    layout.plan(step, whyExcepted(step));
  }
}

function whyNone(layout: Layout, { maxDeviation }: Options): string {
  return new Deviations(layout).largest() > maxDeviation
    ? `a node is more than ${maxDeviation} replicas off its share, but no move within the rules for zones makes replicas more even`
    : `every node is within ${maxDeviation} replicas of its share (maxDeviation), and bytes do not count`;
}

function finding(node: LayoutNode, layout: Layout): string {
  return `${replicasBesideShare(node.replicas, new Deviations(layout).of(node))}; ${dataBesideShare(node, layout)}`;
}

function rank(layout: Layout, deviations: Deviations, limit: number): Ranks | undefined {
  const nodes = deviations.ordered();
  const beyond = nodes.filter((node) => deviations.of(node) > limit);
  const underfull = nodes.filter((node) => deviations.of(node) < -limit);
  if (beyond.length + underfull.length === 0) return undefined;
  const moreUnderfull = nodes.filter((node) => deviations.of(node) < 0 && !underfull.includes(node));
  const overfull = beyond.length > 0 ? beyond : nodes.filter((node) => deviations.of(node) > 0);
  // Ceph sorts by the ids of buckets, which fall, so the newest comes first.
  const zones = [...new Set(layout.nodes.map(({ zone }) => zone))].reverse();
  const asked = zones.filter((zone) => underfull.some((node) => node.zone === zone));
  return { overfull: overfull.reverse(), underfull, moreUnderfull, zones: asked };
}

/** The first step that helps. A partition that failed once is skipped. */
function firstUseful(candidates: readonly Iterable<Step>[], layout: Layout, deviations: Deviations, retries: number) {
  const tried = new Set<LayoutPartition>();
  for (const some of candidates) {
    for (const step of some) {
      if (tried.has(step.partition) || !layout.allows(step)) continue;
      if (deviations.helps(step)) return step;
      tried.add(step.partition);
      if (tried.size === retries) return 'out-of-retries';
    }
  }
  return 'none';
}

function whyExcepted({ partition, from, to }: Step): string {
  const undone = partition.target.includes(to.id);
  return `${undone ? 'undoes' : 'makes'} an exception: ${from.id} is too full for ${to.id}`;
}

/** From the fullest on: exceptions that can be undone, then new ones. */
function* fromOverfull(layout: Layout, ranks: Ranks, deviations: Deviations): Generator<Step> {
  for (const from of ranks.overfull) {
    const partitions = layout.openOn(from);
    for (const partition of partitions) {
      if (partition.target.includes(from.id)) continue;
      for (const to of missingTargets(layout, partition)) yield { partition, from, to };
    }
    for (const partition of partitions) {
      const steps = replacements(layout, partition, ranks);
      const [first] = steps.sort((a, b) => deviations.of(b.from) - deviations.of(a.from));
      if (first !== undefined) yield first;
    }
  }
}

/** From the emptiest on: exceptions that took something from it and can be undone. */
function* backToUnderfull(layout: Layout, { underfull }: Ranks): Generator<Step> {
  for (const to of underfull) {
    for (const partition of layout.partitions) {
      if (!partition.target.includes(to.id) || partition.owners.includes(to)) continue;
      for (const from of partition.owners) if (!partition.target.includes(from.id)) yield { partition, from, to };
    }
  }
}

/**
 * Any step that takes a replica from a node above the limit or gives one to a node below it, the one farthest off
 * first; undefined if none helps.
 */
function passedOver(layout: Layout, deviations: Deviations, limit: number): Step | undefined {
  const nodes = deviations.ordered();
  const zones = [...new Set(nodes.map(({ zone }) => zone))].map((zone) => nodes.filter((node) => node.zone === zone));
  const beyond = nodes.filter((node) => Math.abs(deviations.of(node)) > limit);
  beyond.sort((a, b) => Math.abs(deviations.of(b)) - Math.abs(deviations.of(a)));
  for (const node of beyond) {
    const steps = deviations.of(node) > 0 ? stepsFrom(node, layout, zones) : stepsTo(node, layout);
    for (const step of steps) if (deviations.helps(step)) return step;
  }
  return undefined;
}

/** Each of its partitions to the emptiest node that may take it in each zone. */
function* stepsFrom(from: LayoutNode, layout: Layout, zones: readonly (readonly LayoutNode[])[]): Generator<Step> {
  for (const partition of layout.openOn(from))
    for (const nodes of zones) {
      const [emptiest] = nodes;
      if (emptiest === undefined || !keepsZones({ partition, from, to: emptiest })) continue;
      const to = nodes.find((node) => layout.allows({ partition, from, to: node }));
      if (to !== undefined) yield { partition, from, to };
    }
}

function* stepsTo(to: LayoutNode, layout: Layout): Generator<Step> {
  for (const partition of layout.partitions)
    for (const from of partition.owners) if (layout.allows({ partition, from, to })) yield { partition, from, to };
}

function missingTargets(layout: Layout, partition: LayoutPartition): LayoutNode[] {
  return layout.nodes.filter((node) => partition.target.includes(node.id) && !partition.owners.includes(node));
}

/**
 * The node that replaces each overfull owner: the emptiest of its own zone, or, if no node there is underfull, of the
 * first zone with such a node and without a replica. No node replaces two owners.
 */
function replacements(layout: Layout, partition: LayoutPartition, ranks: Ranks): Step[] {
  const { overfull, underfull, moreUnderfull } = ranks;
  const zones = partition.owners.map(({ zone }) => zone);
  partition.owners.forEach((from, at) => {
    if (!overfull.includes(from) || ranks.zones.includes(from.zone)) return;
    zones[at] = ranks.zones.find((zone) => !zones.includes(zone)) ?? from.zone;
  });
  const steps: Step[] = [];
  partition.owners.forEach((from, at) => {
    if (!overfull.includes(from)) return;
    const mayTake = (to: LayoutNode) =>
      to.zone === zones[at] && steps.every((step) => step.to !== to) && layout.allows({ partition, from, to });
    const to = underfull.find(mayTake) ?? moreUnderfull.find(mayTake);
    if (to !== undefined) steps.push({ partition, from, to });
  });
  return steps;
}

/**
 * Ceph's upmap balancer: exceptions to the computed placement, made one by one. Each moves a replica from the fullest
 * node that can spare one to the emptiest in the same failure domain, and only if that lowers the standard deviation of
 * replicas per node.
 * Exceptions that are no longer needed are undone first. A replica outside the placement's target is an exception.
 *
 * Differences: Ceph shuffles the partitions of a full node, and here they come in the order of their numbers. Ceph may
 * change several replicas of a partition in one round, and here the second waits for the next plan. In Ceph the
 * placement itself keeps moving data when nodes join, while here a new node is filled as far as the deviation demands.
 * Replicas that are outside the target for that reason were never exceptions, so they may move again, which an
 * exception in Ceph may not.
 */
export const greedyExceptions: RebalancerDefinition<Options> = {
  name: 'greedy-exceptions',
  summary: 'Moves single replicas off the fullest nodes until none has more than a few too many or too few.',
  source: 'Ceph: OSDMap::calc_pg_upmaps with upmap_max_deviation 5, CrushWrapper::try_remap_rule (16.2)',
  complexity: 'O(changes × nodes × partitions × replication) per plan',
  weakness:
    'Counts replicas: large partitions weigh as much as small ones, and one too many is as bad for a light node as for a heavy one.',
  options,
  create: layoutRebalancer(balance, whyNone, finding),
};
