import { isAbout } from '../../../sim/record/schema.ts';
import { MIN_LARGE_RATIO, TIE_MARGIN } from '../statistics/margins.ts';
import {
  beatsSignificantly,
  cellOf,
  rankVariants,
  rowOf,
  type Scorecard,
  type ScorecardRow,
  variantMeanLookup,
} from '../statistics/scorecard.ts';
import { isFarWorseIn } from '../statistics/wide-gaps.ts';

/** This file weighs data balance against data moved after a membership change, unless the scenario has `answeredBy`. */

/** Moving this share of the minimum bytes counts as complete, since a hash may give a new node less than its share. */
const MIN_DONE_SHARE = 2 / 3;
/** A placement that is this many times as even is worth any data movement, since moves end but an imbalance stays. */
const MAX_IMBALANCE_RATIO = 2;

/**
 * The variants that move far more data than a rival and than the minimum, even allowing for their better balance and
 * for what the rival left undone. Empty for the row of bytes moved, which shows the waste by itself.
 */
export function variantsMovingTooMuch(row: ScorecardRow, scorecard: Scorecard) {
  const found = measureMovement(scorecard);
  if (found === undefined || row === found.moved) return [];
  const { imbalance, moved, overLeast, finishers } = found;
  const imbalanceOf = variantMeanLookup(imbalance);
  const isWasteful = (variant: string, rival: string) => {
    const gain = Math.max(1, imbalanceOf(rival) / imbalanceOf(variant));
    const needed = Math.max(overLeast(rival), 1 / overLeast(rival));
    const movesFarMore = gain < MAX_IMBALANCE_RATIO && overLeast(variant) > MIN_LARGE_RATIO * gain * needed;
    return movesFarMore && findUncuredProblem(rival, variant, scorecard) === undefined;
  };
  const frugal = finishers.filter((variant) => !finishers.some((rival) => isWasteful(variant, rival)));
  return scorecard.variants.flatMap((variant) => {
    const rival = frugal.find((other) => isWasteful(variant, other));
    if (rival === undefined) return [];
    return { variant, figure: moved.figure, rival, isClear: beatsSignificantly(moved, rival, variant) };
  });
}

export function isClearlyWasteful(variant: string, row: ScorecardRow, scorecard: Scorecard): boolean {
  return variantsMovingTooMuch(row, scorecard).some((loss) => loss.variant === variant && loss.isClear);
}

/** The variants that moved too little to rebalance, although a rival did. They can win only by being more even. */
export function variantsMovingTooLittle(row: ScorecardRow, scorecard: Scorecard): string[] {
  const found = measureMovement(scorecard);
  if (found === undefined || row === found.imbalance || found.finishers.length === 0) return [];
  // A goal ahead of evenness, such as relief from an overload, may need only a few moves.
  if (row.figure === scorecard.fitness.asked[0] && isAbout(row.figure, 'latency', 'fill')) return [];
  return scorecard.fitness.contenders.filter((variant) => found.overLeast(variant) < MIN_DONE_SHARE);
}

/** The variants that cannot win by moving less or finishing sooner, since they leave a problem that a rival cures. */
export function variantsLeavingProblem({ figure }: ScorecardRow, scorecard: Scorecard) {
  const { isAskedInWriting, contenders } = scorecard.fitness;
  const moved = rowOf(scorecard, 'bytesMoved');
  if (isAskedInWriting || moved === undefined || !isAbout(figure, 'moves')) return [];
  const bytesOf = variantMeanLookup(moved);
  return contenders.flatMap((variant) =>
    contenders
      .filter((rival) => bytesOf(rival) > (1 + TIE_MARGIN) * bytesOf(variant))
      .flatMap((rival) => {
        const problem = findUncuredProblem(variant, rival, scorecard);
        return problem
          ? { variant, rival, figure: problem.figure, isClear: beatsSignificantly(problem, rival, variant) }
          : [];
      })
      .slice(0, 1),
  );
}

/**
 * The figure that shows failed requests, an overloaded node or a much fuller disk, which the rival does not have. A
 * missed objective and an unfinished drain already make a variant unfit.
 */
function findUncuredProblem(variant: string, rival: string, scorecard: Scorecard): ScorecardRow | undefined {
  const latencies = ['get', 'put'].map((op) => rowOf(scorecard, `${op}P99AfterMs`) ?? rowOf(scorecard, `${op}P99Ms`));
  return [rowOf(scorecard, 'availability'), ...latencies, rowOf(scorecard, 'fullestDisk')].find(
    (row) => row && isFarWorseIn(row.figure, cellOf(row, variant)?.bySeed ?? [], cellOf(row, rival)?.bySeed ?? []),
  );
}

function measureMovement(scorecard: Scorecard) {
  const { asked, isAskedInWriting, contenders } = scorecard.fitness;
  if (isAskedInWriting || !asked.includes('bytesMoved')) return undefined;
  const imbalance = rowOf(scorecard, 'ownedPeakToMean');
  const moved = rowOf(scorecard, 'bytesMoved');
  const shares = rowOf(scorecard, 'bytesMovedOverLeast');
  if (imbalance === undefined || moved === undefined || shares === undefined) return undefined;
  const overLeast = variantMeanLookup(shares);
  const finishers = rankVariants(imbalance, contenders).filter(
    (variant) => overLeast(variant) >= MIN_DONE_SHARE && !cellOf(moved, variant)?.atLeast,
  );
  return { imbalance, moved, overLeast, finishers };
}
