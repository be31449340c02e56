import { sumOf } from '../../base/collections.ts';
import type { Level } from '../systems.ts';
import type { CopyBounds } from './bounds.ts';
import type { NumberedHolder } from './holders.ts';

/**
 * Sums over all sets of nodes that a rule allows, without listing them. A branch of the cluster is a polynomial whose
 * k-th coefficient is the weight of its sets of k nodes, so that joining two branches multiplies their polynomials.
 */
export type Polynomial = readonly number[];

/** The sets with two nodes in one rack are all sets, less those that lie `apart` in racks of their own. */
export type Term = 'all' | 'apart';

/** A node, a failure domain with one part, or a fork with two. Forks keep the way from a node to the root short. */
export interface Branch {
  readonly level: Level | 'node' | 'fork';
  readonly holders: readonly NumberedHolder[];
  readonly parts: readonly Branch[];
  readonly least: number;
  readonly most: number;
  /** The copies of a partition that it holds on average. Set where the rule bounds them. */
  readonly listedMean?: number;
  /** The factor by which each copy in this branch makes a set more likely. */
  tilt: number;
  readonly weights: Record<Term, Polynomial>;
}

export const LEVELS = ['zone', 'rack', 'host'] as const;

export function setTree(all: readonly NumberedHolder[], width: number, bounds: CopyBounds): Branch {
  const partitions = sumOf(all, ({ held }) => held) / width;
  const branchOf = (level: Branch['level'], holders: readonly NumberedHolder[], parts: readonly Branch[]): Branch => {
    const listedMean = sumOf(holders, ({ held }) => held) / partitions;
    const open = { level, holders, parts, least: 0, most: width, tilt: 1, weights: { all: [], apart: [] } };
    if (level === 'node') return { ...open, least: listedMean < 1 ? 0 : 1, most: 1, listedMean, tilt: listedMean };
    const bounded = level === 'fork' ? undefined : bounds.of(level, listedMean);
    if (bounded === undefined) return open;
    const most = Math.min(bounded.most, holders.length);
    return { ...open, least: Math.min(bounded.least, most), most, listedMean };
  };
  const forked = (branches: readonly Branch[]): Branch => {
    const [first, second] = branches;
    if (first !== undefined && second === undefined) return first;
    const half = branches.length >> 1;
    const parts = [forked(branches.slice(0, half)), forked(branches.slice(half))];
    const holders = parts.flatMap((part) => part.holders);
    return branchOf('fork', holders, parts);
  };
  const grow = (holders: readonly NumberedHolder[], [level, ...deeper]: readonly Level[]): Branch => {
    if (level === undefined) return forked(holders.map((holder) => branchOf('node', [holder], [])));
    const domains = Map.groupBy(holders, (holder) => holder[level]).values();
    return forked(Array.from(domains, (own) => branchOf(level, own, [grow(own, deeper)])));
  };
  return grow(all, LEVELS);
}

/** All branches, each before its parts. */
export function branchesOf(root: Branch): readonly Branch[] {
  const all = [root];
  for (const { parts } of all) all.push(...parts);
  return all;
}

/** Renews the weights of a branch and all below it, by their tilts. */
export function weigh(branch: Branch, term: Term): Polynomial {
  const unbounded = branch.level === 'node' ? [1, 1] : branch.parts.map((part) => weigh(part, term)).reduce(times);
  branch.weights[term] = bounded(unbounded, branch, term);
  return branch.weights[term];
}

/** Drops the sets with too few or too many copies in a branch. Each copy above its minimum is weighted by `tilt`. */
export function bounded(sums: Polynomial, branch: Pick<Branch, 'level' | 'least' | 'most' | 'tilt'>, term: Term) {
  const { level, least, most, tilt } = branch;
  let factor = 1;
  return sums.slice(0, (term === 'apart' && level === 'rack' ? 1 : most) + 1).map((sum, copies) => {
    if (copies > least) factor *= tilt;
    return copies < least ? 0 : sum * factor;
  });
}

export function times(a: Polynomial, b: Polynomial): Polynomial {
  return addProduct([], a, b);
}

export function addProduct(sums: number[], a: Polynomial, b: Polynomial): number[] {
  for (let i = 0; i < a.length; i++)
    for (let j = 0; j < b.length; j++) sums[i + j] = (sums[i + j] ?? 0) + (a[i] ?? 0) * (b[j] ?? 0);
  return sums;
}

/** A sum over the allowed sets, from those over each term. */
export function overTerms(terms: readonly Term[], sumFor: (term: Term) => number): number {
  return sumOf(terms, (term) => (term === 'all' ? sumFor(term) : -sumFor(term)));
}
