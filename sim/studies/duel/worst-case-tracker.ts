import { meanOf } from '../../base/collections.ts';
import { type Case, caseKey } from './cases.ts';
import { type DuelTrialOutcome, logRatioGap, MIN_GAP, type Pair } from './duel.ts';

/** The case in which a contestant has done worst so far. Further seeds may still refute it. */
export interface WorstSoFar {
  readonly subject: string;
  readonly opponent: string;
  readonly ingredients: readonly string[];
  /** The mean figure of the contestant, and that of its opponent. */
  readonly means: Pair<number | null>;
  readonly seeds: number;
}

/** Tracks each contestant's worst case for the progress display. It has no influence on the search. */
export class WorstCaseTracker {
  readonly #names: Pair<string>;
  readonly #cases = new Map<string, { readonly ingredients: Case; readonly runs: Pair<DuelTrialOutcome>[] }>();

  constructor(names: Pair<string>) {
    this.#names = names;
  }

  add(ingredients: Case, outcomes: Pair<DuelTrialOutcome>): void {
    const known = this.#cases.get(caseKey(ingredients)) ?? { ingredients, runs: [] };
    known.runs.push(outcomes);
    this.#cases.set(caseKey(ingredients), known);
  }

  /** The worst case of each contestant that has lost some case on all seeds run so far. */
  get worst(): WorstSoFar[] {
    return ([0, 1] as const).flatMap((side) => {
      const other = side === 0 ? 1 : 0;
      const [worst] = Array.from(this.#cases.values(), (each) => ({
        ...each,
        score: Math.min(...each.runs.map((run) => logRatioGap(run, side))),
      })).sort((a, b) => b.score - a.score);
      if (worst === undefined || worst.score < MIN_GAP) return [];
      const meanAt = (of: 0 | 1) => meanOf(worst.runs.map((run) => run[of].figure.value));
      return {
        subject: this.#names[side],
        opponent: this.#names[other],
        ingredients: worst.ingredients.map(({ text }) => text),
        means: [meanAt(side), meanAt(other)] as const,
        seeds: worst.runs.length,
      };
    });
  }
}
