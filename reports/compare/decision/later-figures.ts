import { tieMargin } from '../statistics/margins.ts';
import { figureDifference } from '../statistics/paired.ts';
import {
  beatsSignificantly,
  cellOf,
  rankVariants,
  rowOf,
  type Scorecard,
  type ScorecardRow,
} from '../statistics/scorecard.ts';
import { ALPHA } from '../statistics/significance.ts';
import { isFarWorseIn } from '../statistics/wide-gaps.ts';
import { variantsBarredBy } from './bars.ts';
import { shouldRankBaseline } from './ranking.ts';
import { withinTie } from './ties.ts';

/** A variant, with the rival that beats it in a figure. */
export interface Loss {
  readonly variant: string;
  readonly figure: string;
  readonly rival: string;
}

/**
 * The later goals decide in turn among the variants that tie for the lead in a goal, as they do if all variants tie. A
 * sweep has its own way to choose among equals.
 *
 * @param order - The variants that may lead, the best in this goal first.
 */
export function lossesInLaterGoals(order: readonly string[], row: ScorecardRow, scorecard: Scorecard): Loss[] {
  const { asked } = scorecard.fitness;
  if (scorecard.isSweep || !asked.includes(row.figure)) return [];
  const bySeed = (variant?: string) => cellOf(row, variant)?.bySeed ?? [];
  // The test is not corrected: a variant that is probably behind can lose in a later goal, but cannot win there.
  const mayBeEqual = (variant: string) =>
    (figureDifference(row.figure, bySeed(order[0]), bySeed(variant))?.probability ?? 1) > ALPHA;
  let tied = withinTie(row, order);
  // While the lead over the others may be chance, this goal is not decided, and a later one must elect nobody.
  if (tied.length < order.length && !row.apart.some(({ better }) => tied.includes(better))) return [];
  let rivals: readonly string[] = tied.filter(mayBeEqual);
  const losses: Loss[] = [];
  for (const later of asked.slice(asked.indexOf(row.figure) + 1).flatMap((figure) => rowOf(scorecard, figure) ?? [])) {
    const found = lossesInFigure(tied, rivals, later, scorecard);
    // A variant that its rival beats in this goal already is out for that reason.
    losses.push(...found.filter(({ variant, rival }) => !beatsSignificantly(row, rival, variant)));
    tied = tied.filter((name) => found.every(({ variant }) => variant !== name));
    // A value that only looks good must not push the sound rivals out of the tie.
    const sound = rankSoundVariants(later, rivals, scorecard);
    if (sound.length > 0) rivals = withinTie(later, sound);
    rivals = rivals.filter((name) => tied.includes(name));
  }
  return losses;
}

/** Each losing variant and the rival that beats it, in the first of these figures that tells the variants apart. */
export function lossesInLaterFigures(tied: readonly string[], later: readonly ScorecardRow[], scorecard: Scorecard) {
  const byFigure = later.map((row) => lossesInFigure(tied, tied, row, scorecard));
  return byFigure.find(({ length }) => length > 0 && length < tied.length) ?? [];
}

function lossesInFigure(
  variants: readonly string[],
  rivals: readonly string[],
  row: ScorecardRow,
  scorecard: Scorecard,
): Loss[] {
  const order = rankSoundVariants(row, rivals, scorecard);
  return variants.flatMap((variant) => {
    const rival = order.find(
      (other) => beatsBeyondTieMargin(row, other, variant) || isFarAheadUntested(row, other, variant, scorecard),
    );
    return rival === undefined ? [] : { variant, figure: row.figure, rival };
  });
}

/** Sorts the variants by a figure, the best first, and leaves out those that may not lead in it. */
function rankSoundVariants(row: ScorecardRow, variants: readonly string[], scorecard: Scorecard): string[] {
  const flattered = variantsBarredBy(row, scorecard);
  return rankVariants(row, variants).filter((variant) => !flattered.includes(variant));
}

/** A ranking tests no two rivals of the baseline against each other, so a wide gap decides between them. */
function isFarAheadUntested(row: ScorecardRow, better: string, worse: string, scorecard: Scorecard): boolean {
  if (!shouldRankBaseline(scorecard) || [better, worse].includes(scorecard.baseline)) return false;
  const ours = cellOf(row, better);
  return ours?.atLeast === false && isFarWorseIn(row.figure, cellOf(row, worse)?.bySeed ?? [], ours.bySeed);
}

/** Whether a variant beats another significantly, and by more than a tie. */
export function beatsBeyondTieMargin(row: ScorecardRow, better: string, worse: string): boolean {
  const ours = cellOf(row, better)?.rankedBy;
  const theirs = cellOf(row, worse)?.rankedBy;
  if (ours == null || theirs == null) return false;
  return beatsSignificantly(row, better, worse) && Math.abs(ours - theirs) > tieMargin(row.unit, theirs);
}
