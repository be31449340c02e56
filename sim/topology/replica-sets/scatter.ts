import { expm1, log1p } from '../../base/math.ts';
import type { CopyBounds } from './bounds.ts';
import { fitTilts } from './fit-tilts.ts';
import { type ListedOwnership, withData } from './holders.ts';
import {
  addProduct,
  type Branch,
  bounded,
  branchesOf,
  overTerms,
  type Polynomial,
  setTree,
  type Term,
  times,
  weigh,
} from './set-tree.ts';

/**
 * The replica sets of a store that places each partition by itself, as much at random as its bounds and the listed
 * fills allow. The sets are summed and never listed: 2,000 nodes of HDFS have tens of millions.
 */
export class Scatter {
  readonly kind = 'scatter';
  readonly root: Branch;
  readonly width: number;
  readonly partitions: number;
  readonly #terms: readonly Term[];
  readonly #parents = new Map<Branch, Branch>();
  readonly #leaves = new Map<number, Branch>();

  constructor({ holders, width, partitions }: ListedOwnership, bounds: CopyBounds) {
    const nodes = withData(holders);
    const terms: Term[] = bounds.hasPair ? ['all', 'apart'] : ['all'];
    const tree = setTree(nodes, width, bounds);
    // A listing of another number of copies may fit no set within the bounds.
    const isPossible = overTerms(terms, (term) => weigh(tree, term)[width] ?? 0) > 0;
    this.root = isPossible ? tree : setTree(nodes, width, { of: () => undefined });
    this.#terms = isPossible ? terms : ['all'];
    this.width = width;
    this.partitions = partitions;
    weigh(this.root, 'all');
    fitTilts(this.root, width, this.#terms);
    for (const branch of branchesOf(this.root)) {
      for (const part of branch.parts) this.#parents.set(part, branch);
      if (branch.level === 'node') this.#leaves.set(nodeOf(branch), branch);
    }
  }

  get hasPair(): boolean {
    return this.#terms.includes('apart');
  }

  /** The share of the data that has 0, 1, … of its copies on these nodes. */
  sharesOn(nodes: Iterable<number>): readonly number[] {
    const targeted = this.#branchesAbove(nodes);
    /** A polynomial for each number of copies on the nodes. */
    const split = (branch: Branch, term: Term): readonly Polynomial[] => {
      if (!targeted.has(branch)) return [branch.weights[term]];
      const rows = branch.level === 'node' ? [[1], [0, 1]] : branch.parts.map((part) => split(part, term)).reduce(join);
      return rows.slice(0, branch.most + 1).map((row) => bounded(row, branch, term));
    };
    const { root, width } = this;
    const rows = new Map(this.#terms.map((term) => [term, split(root, term)]));
    const total = overTerms(this.#terms, (term) => root.weights[term][width] ?? 0);
    return Array.from({ length: width + 1 }, (_, copies) =>
      Math.max(0, overTerms(this.#terms, (term) => rows.get(term)?.[copies]?.[width] ?? 0) / total),
    );
  }

  /** The chance that sets which have this share of the data on average have any. */
  chanceOfAny(share: number): number {
    return share >= 1 ? 1 : -expm1(this.partitions * log1p(-share));
  }

  /** The number of ways to choose `size` of these nodes that may share a partition. A node counts as often as given. */
  countAmong(nodes: readonly number[], size: number): number {
    const targeted = this.#branchesAbove(nodes);
    const repeats = new Map<number, number>();
    for (const node of nodes) repeats.set(node, (repeats.get(node) ?? 0) + 1);
    const isWhole = size === this.width;
    const count = (branch: Branch, term: Term): Polynomial => {
      if (!targeted.has(branch)) return [isWhole && branch.weights[term][0] === 0 ? 0 : 1];
      const { level, least, most, parts } = branch;
      const ways =
        level === 'node' ? [1, repeats.get(nodeOf(branch)) ?? 0] : parts.map((part) => count(part, term)).reduce(times);
      return bounded(ways, { level, least: isWhole ? least : 0, most, tilt: 1 }, term);
    };
    return overTerms(isWhole ? this.#terms : ['all'], (term) => count(this.root, term)[size] ?? 0);
  }

  #branchesAbove(nodes: Iterable<number>): ReadonlySet<Branch> {
    const found = new Set<Branch>();
    for (const node of nodes)
      for (let at = this.#leaves.get(node); at && !found.has(at); at = this.#parents.get(at)) found.add(at);
    return found;
  }
}

function nodeOf({ holders }: Branch): number {
  return holders[0]?.node ?? 0;
}

function join(left: readonly Polynomial[], right: readonly Polynomial[]): readonly Polynomial[] {
  const rows: number[][] = [];
  for (const [i, a] of left.entries())
    for (const [j, b] of right.entries()) rows[i + j] = addProduct(rows[i + j] ?? [], a, b);
  return rows;
}
