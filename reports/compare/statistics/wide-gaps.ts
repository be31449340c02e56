import { meanOf } from '../../../sim/collections.ts';
import { FRACTION_TIE_MARGIN, MIN_LARGE_RATIO } from './margins.ts';

/** Near its limit, a disk is much fuller than another even at a small ratio. */
const NEARLY_FULL = 0.85;
const MIN_FILL_GAP = 0.1;
/** A figure that only a seed or two have sampled rests on very few requests. */
const MIN_SAMPLES = 3;

type IsFarWorse = (ours: number, theirs: number) => boolean;

const farHigher =
  (minGap: number): IsFarWorse =>
  (ours, theirs) =>
    ours >= MIN_LARGE_RATIO * theirs && ours - theirs >= minGap;

/** The main figures, each with the difference that no reader should miss. */
const MAIN_FIGURES: Readonly<Record<string, IsFarWorse>> = {
  availability: (ours, theirs) => farHigher(FRACTION_TIE_MARGIN)(1 - ours, 1 - theirs),
  getP99Ms: farHigher(1),
  putP99Ms: farHigher(1),
  getP99AfterMs: farHigher(1),
  putP99AfterMs: farHigher(1),
  fullestDisk: (ours, theirs) =>
    ours - theirs >= MIN_FILL_GAP && ours >= Math.min(NEARLY_FULL, MIN_LARGE_RATIO * theirs),
  ownedPeakToMean: farHigher(0),
  timeToFullRedundancyMs: farHigher(2_000),
  timeToBalanceMs: farHigher(2_000),
  bytesMoved: farHigher(10e6),
};

export const MAIN_FIGURE_NAMES = Object.keys(MAIN_FIGURES);

/** A median that differs widely is a price, but needs no column beside the p99. */
const IS_FAR_WORSE: typeof MAIN_FIGURES = { ...MAIN_FIGURES, getP50Ms: farHigher(1), putP50Ms: farHigher(1) };

type BySeed = readonly (number | null | undefined)[];

/** Whether one variant is far worse than another in a main figure's mean, and better on no seed. */
export function isFarWorseIn(figure: string, ours: BySeed, theirs: BySeed): boolean {
  const pairs = ours.flatMap((own, i) => (own == null || theirs[i] == null ? [] : { own, other: theirs[i] }));
  if (pairs.length < Math.min(MIN_SAMPLES, ours.length)) return false;
  const own = meanOf(pairs.map((pair) => pair.own));
  const other = meanOf(pairs.map((pair) => pair.other));
  if (own === null || other === null || !IS_FAR_WORSE[figure]?.(own, other)) return false;
  return pairs.every((pair) => (pair.own - pair.other) * (own - other) >= 0);
}

export function hasWideGap(figure: string, variants: readonly BySeed[]): boolean {
  return variants.some((ours) => variants.some((theirs) => isFarWorseIn(figure, ours, theirs)));
}
