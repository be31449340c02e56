import { type Branch, bounded, branchesOf, LEVELS, overTerms, type Polynomial, type Term, weigh } from './set-tree.ts';

const MAX_ROUNDS = 30;
/** A fit ends when no tilt changes by more than this share. */
const TOLERANCE = 0.001;
/** Bounds the tilts and odds for a listing that the rule could not have left. */
const MAX_ODDS = 1e6;

/** Tilts nodes and domains until each holds what the listing says, by iterative proportional fitting. */
export function fitTilts(root: Branch, width: number, terms: readonly Term[]): void {
  const free = branchesOf(root).filter(({ listedMean, least, most }) => listedMean !== undefined && least < most);
  const levels = [...LEVELS, 'node'].map((level) => free.filter((branch) => branch.level === level));
  for (let round = 0, change = 1; round < MAX_ROUNDS && change > TOLERANCE; round++) {
    change = 0;
    for (const branches of levels.filter(({ length }) => length > 0)) {
      const meanIn = meanCopies(root, width, terms);
      for (const branch of branches) {
        // Half a step, since the branches of a level compete for the same copies.
        const step = Math.sqrt(oddsOf(branch, branch.listedMean ?? 0) / oddsOf(branch, meanIn(branch)));
        branch.tilt = clamped(branch.tilt * step);
        change = Math.max(change, Math.abs(step - 1));
      }
      for (const term of terms) weigh(root, term);
    }
  }
}

function oddsOf({ least, most }: Branch, mean: number): number {
  return clamped((mean - least) / Math.max(0, most - mean));
}

function clamped(odds: number): number {
  return Math.min(MAX_ODDS, Math.max(1 / MAX_ODDS, odds));
}

/** The copies that each branch holds on average with the present tilts. */
function meanCopies(root: Branch, width: number, terms: readonly Term[]): (branch: Branch) => number {
  const sums = { all: new Map<Branch, number>(), apart: new Map<Branch, number>() };
  /** @param outside - For each number of copies in the branch, the weight of the ways to complete the set. */
  const descend = (branch: Branch, outside: Polynomial, term: Term) => {
    const copies = branch.weights[term].reduce((sum, weight, k) => sum + k * weight * (outside[k] ?? 0), 0);
    sums[term].set(branch, copies);
    const inside = bounded(outside, branch, term);
    for (const [side, part] of branch.parts.entries()) {
      const other = branch.parts[1 - side]?.weights[term] ?? [1];
      const rest = inside.map((_, k) => other.reduce((sum, weight, more) => sum + weight * (inside[k + more] ?? 0), 0));
      descend(part, rest, term);
    }
  };
  const wholeSets = Array.from({ length: width + 1 }, (_, k) => Number(k === width));
  for (const term of terms) descend(root, wholeSets, term);
  const total = overTerms(terms, (term) => root.weights[term][width] ?? 0);
  return (branch) => overTerms(terms, (term) => sums[term].get(branch) ?? 0) / total;
}
