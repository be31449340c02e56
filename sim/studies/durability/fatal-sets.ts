import { sumSimple } from 'simple-statistics';
import { byName } from '../../base/names.ts';
import type { RandomStream } from '../../host.ts';
import type { Scatter } from '../../topology/replica-sets/scatter.ts';
import type { Branch } from '../../topology/replica-sets/set-tree.ts';
import { domainsOf, fatalFailures, type Model, type RedundancyLayout } from './model.ts';
import { weightedDraw } from './statistics.ts';

type Nodes = readonly number[];

/** A family of node sets that is counted and sampled, but never listed: a single 8+3 stripe has 330 fatal sets. */
export interface SetFamily {
  readonly count: number;
  /** Draws one of the sets uniformly, or returns the first set if `random` is absent. */
  pick(random?: RandomStream): Nodes;
}

/**
 * Nodes arranged by zone, rack and host. Trees of the same shape differ only in names, and list their nodes in matching
 * order.
 */
interface Tree {
  readonly shape: string;
  readonly nodes: Nodes;
  readonly children: readonly Tree[];
}

/** The subsets of a tree's nodes that have the same shape, as positions in the tree's node list. */
interface Subsets extends SetFamily {
  readonly size: number;
  /** The sorted shapes of the parts that each subset takes from the tree's children. */
  readonly parts: readonly string[];
}

const EMPTY: Subsets = { size: 0, parts: [], count: 1, pick: () => [] };

/**
 * The smallest sets of nodes whose destruction loses data: all replicas of a partition, or m + 1 of its shards. Within
 * a family the same positions share a host, a rack or a zone, so all its sets are equally likely to be destroyed.
 */
export function fatalSets(layout: RedundancyLayout, nodes: Model['nodes']): readonly SetFamily[] {
  const size = fatalFailures(layout);
  const levels = (['zone', 'rack', 'host', 'node'] as const).map((level) => domainsOf(nodes, level));
  if (layout.scatter)
    return allowedSets(layout.scatter, size).map(({ count, pick }) => ({
      count,
      pick: (random) => domainTreeOf(pick(random), levels).nodes,
    }));
  const known = new Map<string, readonly Subsets[]>();
  const families = groupSetsByShape(layout.sets, levels).flatMap((sets) =>
    subsetsOf(domainTreeOf(sets[0] ?? [], levels), size, known)
      .filter((subsets) => subsets.size === size)
      .map((subsets) => ({
        ...subsets,
        count: sets.length * subsets.count,
        pick: (random?: RandomStream) => {
          const { nodes: set } = domainTreeOf(sets[random?.below(sets.length) ?? 0] ?? [], levels);
          return domainTreeOf(nodesAt(set, subsets.pick(random)), levels).nodes;
        },
      })),
  );
  return mergeByShape(families);
}

/** The sets of this size that may share a partition, as `Scatter.countAmong` counts them. */
function allowedSets(scatter: Scatter, size: number): readonly SetFamily[] {
  const subsetsIn = ({ level, holders, parts, least, most }: Branch): readonly Subsets[] => {
    const [left = [], right = []] = parts.map(subsetsIn);
    const isAllowed = (each: Subsets) =>
      each.size <= Math.min(most, size) && (size < scatter.width || each.size >= least);
    if (level === 'fork')
      return mergeByShape(left.flatMap((a) => right.map((b) => sideBySide(a, b))).filter(isAllowed));
    const inner = level === 'node' ? [EMPTY, { ...EMPTY, size: 1, pick: () => holders.map(({ node }) => node) }] : left;
    return inner.filter(isAllowed).map((each) => joinSubsets(EMPTY, each, 0));
  };
  return subsetsIn(scatter.root).filter((each) => each.size === size && scatter.countAmong(each.pick(), size) > 0);
}

function sideBySide(left: Subsets, right: Subsets): Subsets {
  if (left.size === 0) return right;
  return { ...joinSubsets(left, right, 0), parts: [...left.parts, ...right.parts].sort(byName) };
}

export function nodesAt(set: Nodes, positions: readonly number[]): Nodes {
  return positions.map((position) => set[position] ?? 0);
}

/**
 * Groups replica sets by the shape of their domain tree. A cheap pattern key comes first, so that few trees are built.
 */
function groupSetsByShape(sets: Model['sets'], levels: readonly Nodes[]): readonly Model['sets'][] {
  const patternOf = (set: Nodes) => {
    const firsts: number[] = [];
    for (const domainOf of levels)
      for (const node of set) firsts.push(set.findIndex((other) => domainOf[other] === domainOf[node]));
    return String.fromCharCode(...firsts);
  };
  const byShape = Map.groupBy(
    Map.groupBy(sets, patternOf).values(),
    ([first = []]) => domainTreeOf(first, levels).shape,
  );
  return Array.from(byShape.values(), (groups) => groups.flat());
}

function domainTreeOf(nodes: Nodes, [domainOf, ...lower]: readonly Nodes[]): Tree {
  if (domainOf === undefined) return { shape: shapeOf([]), nodes, children: [] };
  const domains = nodes.length === 1 ? [nodes] : [...Map.groupBy(nodes, (node) => domainOf[node]).values()];
  const children = domains.map((domain) => domainTreeOf(domain, lower)).sort((a, b) => byName(a.shape, b.shape));
  return {
    shape: shapeOf(children.map(({ shape }) => shape)),
    nodes: nodes.length === 1 ? nodes : children.flatMap((child) => child.nodes),
    children,
  };
}

function shapeOf(parts: readonly string[]): string {
  return `(${parts.join('')})`;
}

/** The subsets of a tree with up to `maxSize` nodes, grouped by shape. */
function subsetsOf(tree: Tree, maxSize: number, known: Map<string, readonly Subsets[]>): readonly Subsets[] {
  if (tree.children.length === 0) return [EMPTY, { ...EMPTY, size: 1, pick: () => [0] }];
  let all = known.get(tree.shape);
  if (all) return all;
  all = [EMPTY];
  let offset = 0;
  for (const child of tree.children) {
    const added = subsetsOf(child, maxSize, known);
    all = mergeByShape(
      all.flatMap((old) =>
        added.filter(({ size }) => old.size + size <= maxSize).map((more) => joinSubsets(old, more, offset)),
      ),
    );
    offset += child.nodes.length;
  }
  known.set(tree.shape, all);
  return all;
}

function joinSubsets(old: Subsets, more: Subsets, offset: number): Subsets {
  if (more.size === 0) return old;
  return {
    size: old.size + more.size,
    parts: [...old.parts, shapeOf(more.parts)].sort(byName),
    count: old.count * more.count,
    pick: (random) => [...old.pick(random), ...more.pick(random).map((position) => offset + position)],
  };
}

function mergeByShape(all: readonly Subsets[]): readonly Subsets[] {
  return Array.from(Map.groupBy(all, ({ size, parts }) => size + shapeOf(parts)).values(), (alike): Subsets => {
    const [first = EMPTY] = alike;
    if (alike.length === 1) return first;
    return {
      ...first,
      count: sumSimple(alike.map(({ count }) => count)),
      pick: (random) => (random ? weightedDraw(alike, ({ count }) => count, random) : first).pick(random),
    };
  });
}
