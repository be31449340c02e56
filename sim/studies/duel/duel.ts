import { failsMoreRequests } from '../../../reports/compare/statistics/margins.ts';
import { ln } from '../../base/math.ts';
import { seedsUpTo } from '../../experiment/runner/batch-plan.ts';
import type { Family } from '../../experiment/schema/scenario-schema.ts';
import { chunkRemovals, type Reducer, shrink } from '../../fuzz/shrink.ts';
import type { Figure } from '../../record/schema.ts';
import { RandomChoices } from '../../simulator/kernel/random-choices.ts';
import { type Case, caseKey, drawCase, mutateCase, singleIngredientCases } from './cases.ts';

/** The part of a trial's result that a duel needs. */
export interface DuelTrialOutcome {
  readonly figure: Figure;
  readonly availability: number;
  /** The ids of the violated checks. */
  readonly violated: readonly string[];
}

export type Pair<T> = readonly [T, T];

/** Plays both contestants on a case and a seed. */
export type Play = (ingredients: Case, seed: number) => Promise<Pair<DuelTrialOutcome>>;

export interface DuelPlan {
  readonly family: Family;
  /** The seed from which the cases are drawn. */
  readonly seed: number;
  /** How many cases are tried. */
  readonly cases: number;
  /** Findings are confirmed on seeds 1 to this number. The search itself uses other seeds. */
  readonly seeds: number;
}

/** The case in which one contestant did worst against the other. */
export interface DuelFinding {
  readonly ingredients: Case;
  /** The number of ingredients that the case had before shrinking. */
  readonly drawn: number;
  /** The outcomes on each confirmation seed, as pairs in the order of the contestants. */
  readonly outcomes: readonly Pair<DuelTrialOutcome>[];
}

export interface DuelResult {
  /** Each contestant's worst case, in the order of the contestants. */
  readonly worst: Pair<DuelFinding>;
  /** The outcomes of the base case, which has no ingredients, on the confirmation seeds. */
  readonly plain: readonly Pair<DuelTrialOutcome>[];
  /** The number of distinct cases that were tried before shrinking. */
  readonly tried: number;
}

const SEARCH_SEEDS = [1_000_001, 1_000_002, 1_000_003];
/** Mutation overfits to the search seeds, so the final choice of a case uses additional seeds. */
const FINAL_SEEDS = [...SEARCH_SEEDS, 1_000_004, 1_000_005, 1_000_006];
/** A case is dropped as soon as the gap between the contestants is smaller than this on any seed. */
export const MIN_GAP = 0.01;
/** How many mutations of each contestant's worst cases one generation tries. */
const MUTATIONS_PER_GENERATION = 5;
/** Shrinking may remove an ingredient if the case loses at most this share of its score. */
const MAX_SHRINK_LOSS = 0.25;

/** Small amounts, by unit, that are added to both algorithms' results so that their ratio never divides by 0. */
const RATIO_OFFSETS: Readonly<Record<Figure['unit'], number>> = {
  ms: 1,
  s: 0.1,
  bytes: 100_000,
  ratio: 0.01,
  fraction: 0.01,
  count: 1,
  'per-second': 1,
};

const INGREDIENT_REDUCER: Reducer<Case> = {
  name: 'ingredients',
  steps: (ingredients) =>
    [...chunkRemovals(ingredients)].map(([value, without]) => ({ change: caseKey(without), value })),
};

/**
 * Searches for the case in which each contestant does worst against the other: single ingredients first, then random
 * mixtures, then mutations of the worst so far. The result does not depend on the order in which trials end.
 */
export async function duel(plan: DuelPlan, playOnce: Play, onStage: (text: string) => void): Promise<DuelResult> {
  const { family, cases } = plan;
  const play = memoizePlay(playOnce);
  const random = new RandomChoices(plan.seed, 'duel');
  const tried = new Map<string, Case>([['', []]]);
  const add = (count: number, draw: () => Case) => {
    const wanted = Math.min(cases, tried.size + count);
    for (let attempt = 0; tried.size < wanted; attempt++) {
      // A long search may have exhausted the likely mutations, so it falls back to random cases.
      const drawn = attempt < 20 * count ? draw() : drawCase(random, family);
      tried.set(caseKey(drawn), drawn);
    }
  };
  const rank = (seeds = SEARCH_SEEDS, count = 2) => {
    onStage(`searching, ${tried.size} of ${cases} cases`);
    return forBothSides((loser) => highestScoringCases([...tried.values()], gapMeasurer(play, loser), seeds, count));
  };
  const singles = singleIngredientCases(random, family);
  add(Math.ceil((cases + singles.length) / 2), () => singles.pop() ?? drawCase(random, family));
  let leading = await rank();
  while (tried.size < cases) {
    for (const [first = [], second = []] of leading.map((side) => side.map(({ ingredients }) => ingredients)))
      add(MUTATIONS_PER_GENERATION, () =>
        random.flipCoin(0.7) ? mutateCase(random, family, first, second) : mutateCase(random, family, second, first),
      );
    leading = await rank();
  }
  leading = await rank(FINAL_SEEDS, 1);
  onStage('shrinking');
  const found = await forBothSides((loser) => shrinkCase(leading[loser][0], gapMeasurer(play, loser)));
  onStage(`confirming on ${plan.seeds} fresh seeds`);
  const confirm = (ingredients: Case) => Promise.all(seedsUpTo(plan.seeds).map((seed) => play(ingredients, seed)));
  const [plain, worst] = await Promise.all([
    confirm([]),
    forBothSides(async (loser) => ({ ...found[loser], outcomes: await confirm(found[loser].ingredients) })),
  ]);
  return { worst, plain, tried: tried.size };
}

export function forBothSides<T>(work: (contestant: 0 | 1) => Promise<T>): Promise<Pair<T>> {
  return Promise.all([work(0), work(1)]);
}

/**
 * The logarithm of how many times worse one contestant did. It is minus infinity if the opponent violated a check,
 * failed more requests or did not finish.
 */
type Gap = (ingredients: Case, seed: number) => Promise<number>;

function gapMeasurer(play: Play, side: 0 | 1): Gap {
  return async (ingredients, seed) => logRatioGap(await play(ingredients, seed), side);
}

export function logRatioGap([one, other]: Pair<DuelTrialOutcome>, side: 0 | 1): number {
  const [loser, winner] = side === 0 ? [one, other] : [other, one];
  const { value, atLeast, unit, better } = winner.figure;
  const isFit = winner.violated.length === 0 && !failsMoreRequests(winner.availability, loser.availability);
  if (!isFit || atLeast || value === null || loser.figure.value === null) return -Infinity;
  const gap = ln((loser.figure.value + RATIO_OFFSETS[unit]) / (value + RATIO_OFFSETS[unit]));
  return better === 'lower' ? gap : -gap;
}

interface ScoredCase {
  readonly ingredients: Case;
  /** The smallest gap between the contestants over the seeds so far, so that one lucky seed decides nothing. */
  score: number;
  readonly seedsLeft: number[];
}

/**
 * Finds the `count` cases in which one algorithm loses to the other by the widest gap. A case's score is its smallest
 * gap on any seed, so more seeds can only lower it, and only the cases that are ahead need to run on further seeds.
 */
async function highestScoringCases(
  cases: readonly Case[],
  gap: Gap,
  seeds: number[],
  count: number,
): Promise<readonly ScoredCase[]> {
  const all = cases.map((ingredients): ScoredCase => ({ ingredients, score: Infinity, seedsLeft: [...seeds] }));
  for (let open = all; open.some(({ seedsLeft }) => seedsLeft.length > 0); open = all.slice(0, count)) {
    await Promise.all(
      open.map(async (each) => {
        const seed = each.seedsLeft.shift();
        if (seed !== undefined) each.score = Math.min(each.score, await gap(each.ingredients, seed));
        if (each.score < MIN_GAP) each.seedsLeft.length = 0;
      }),
    );
    all.sort((a, b) => b.score - a.score || a.ingredients.length - b.ingredients.length);
  }
  return all.slice(0, count);
}

async function shrinkCase(found: ScoredCase | undefined, gap: Gap): Promise<Omit<DuelFinding, 'outcomes'>> {
  const { ingredients = [], score = 0 } = found ?? {};
  const least = score - MAX_SHRINK_LOSS * Math.abs(score);
  const keepsGap = async (fewer: Case) => {
    for (const seed of score < MIN_GAP ? SEARCH_SEEDS.slice(0, 1) : FINAL_SEEDS)
      if ((await gap(fewer, seed)) < least) return false;
    return true;
  };
  const { value } = await shrink(ingredients, [INGREDIENT_REDUCER], caseKey, keepsGap, { budget: Infinity });
  return { ingredients: value, drawn: ingredients.length };
}

function memoizePlay(play: Play): Play {
  const known = new Map<string, ReturnType<Play>>();
  return (ingredients, seed) => {
    const key = `${seed} ${caseKey(ingredients)}`;
    return known.getOrInsertComputed(key, () => play(ingredients, seed));
  };
}
