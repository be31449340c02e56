import seedrandom from 'seedrandom';
import { sumOf } from '../../base/collections.ts';
import type { Balancing, Level } from '../systems.ts';
import { awareness, PLANNED_COPIES, rackAwareness } from './bounds.ts';
import { type Holder, type ListedOwnership, type WeightedReplicaSet, withData } from './holders.ts';
import { Scatter } from './scatter.ts';
import { hasListedTokens, tokenRing } from './token-ring.ts';
import { zoneFlow } from './zone-flow.ts';

/** Which nodes share data, by each store's rule. `what-if` and `durability` both ask here. */
export type ReplicaSets = Scatter | Layouts;

/** The sets of a store that lays all its partitions out together. A listing may fit many such layouts. */
export interface Layouts {
  readonly kind: 'layouts';
  readonly width: number;
  /** Whether the listing shows the layout. */
  readonly isListed: boolean;
  draw(seed: number): readonly WeightedReplicaSet[];
  /** The listed layout, or a sample of those that fit the listing. */
  sample(): readonly (readonly WeightedReplicaSet[])[];
  /** The most copies of a partition that any layout has on these nodes. */
  mostOn(nodes: ReadonlySet<number>): number;
}

/** Large layouts differ less from each other, and take longer. So a sample has about `size` tokens or arcs in all. */
const SAMPLE = { size: 100_000, least: 4, most: 100 };

/** @param levels - The failure domains that the store keeps apart. */
export function replicaSetsOf(balancing: Balancing, levels: readonly Level[], listed: ListedOwnership): ReplicaSets {
  const nodes = withData(listed.holders);
  const ownership = { ...listed, width: Math.min(listed.width, nodes.length) };
  switch (balancing.kind) {
    case 'even-counts':
      return new Scatter(ownership, awareness(ownership, levels));
    case 'weight-then-spread':
      return new Scatter(ownership, balancing.crush ? awareness(ownership, levels) : PLANNED_COPIES);
    case 'random-blocks':
      return new Scatter(ownership, rackAwareness(ownership));
    case 'largest-partitions': {
      const spread = Math.min(ownership.width, countOf(nodes, 'zone'), balancing.zoneRedundancy ?? Infinity);
      const size = ownership.partitions * (nodes.length + 2 * countOf(nodes, 'zone'));
      return layoutsOf(ownership, { level: 'zone', spread, size }, (random) => zoneFlow(ownership, spread, random));
    }
    case 'token-ring': {
      const spread = Math.min(ownership.width, countOf(nodes, 'rack'));
      const size = sumOf(nodes, ({ tokens = 1 }) => tokens);
      const isListed = hasListedTokens(nodes);
      return layoutsOf(ownership, { level: 'rack', spread, size, isListed }, (random) => tokenRing(ownership, random));
    }
  }
}

interface LayoutRule {
  /** Each partition lies in at least `spread` domains of this level. */
  readonly level: Level;
  readonly spread: number;
  readonly size: number;
  readonly isListed?: boolean;
}

function layoutsOf(
  { holders, width, partitions }: ListedOwnership,
  { level, spread, size, isListed = false }: LayoutRule,
  layOut: (random: () => number) => readonly WeightedReplicaSet[],
): Layouts {
  const length = isListed ? 1 : Math.max(SAMPLE.least, Math.min(SAMPLE.most, Math.ceil(SAMPLE.size / size)));
  const draw = (seed: number) => layOut(seedrandom(`layout/${seed}`));
  let sample: ReturnType<Layouts['sample']> | undefined;
  return {
    kind: 'layouts',
    width,
    isListed,
    draw,
    sample() {
      sample ??= Array.from({ length }, (_, seed) => draw(seed));
      return sample;
    },
    mostOn(nodes) {
      const targeted = withData(holders).filter(({ node }) => nodes.has(node));
      const withAllData = holders.filter(({ held }, node) => held >= partitions && !nodes.has(node));
      return Math.min(targeted.length, width - Math.max(spread - countOf(targeted, level), withAllData.length));
    },
  };
}

function countOf(holders: readonly Holder[], level: Level): number {
  return new Set(holders.map((holder) => holder[level])).size;
}
