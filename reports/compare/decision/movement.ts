import { isAbout, MIN_DONE_SHARE } from '../../../sim/record/schema.ts';
import { MIN_LARGE_RATIO, TIE_MARGIN } from '../statistics/margins.ts';
import {
  beatsSignificantly,
  cellOf,
  meanOfFigure,
  rankVariants,
  rowOf,
  type Scorecard,
  type ScorecardRow,
  variantMeanLookup,
} from '../statistics/scorecard.ts';
import { type Price, pricesOf } from './price.ts';

/** This file weighs data balance against data moved after a membership change, unless the scenario has `answeredBy`. */

/** A deliberate pace spares clients, so moves may take this many times as long before their time outweighs evenness. */
const MAX_TIME_RATIO = 4;
/** A placement that is this many times as even is worth any data movement, since moves end but an imbalance stays. */
const MAX_IMBALANCE_RATIO = 2;

/**
 * The variants whose moves cost far more bytes or time than a rival's, even allowing for their better balance and for
 * what the rival left undone. The row of that cost shows the waste by itself.
 */
export function variantsMovingTooMuch(row: ScorecardRow, scorecard: Scorecard) {
  const found = measureMovement(scorecard);
  if (found === undefined) return [];
  const { imbalance, moved, overLeast, finishers } = found;
  const imbalanceOf = variantMeanLookup(imbalance);
  const time = scorecard.slos.some(({ figure }) => figure === 'timeToBalanceMs')
    ? undefined
    : rowOf(scorecard, 'timeToBalanceMs');
  const findWaste = (variant: string, rival: string): ScorecardRow | undefined => {
    const gain = Math.max(1, imbalanceOf(rival) / imbalanceOf(variant));
    if (!(gain < MAX_IMBALANCE_RATIO)) return undefined;
    const needed = Math.max(overLeast(rival), 1 / overLeast(rival));
    const movesFarMore = row !== moved && overLeast(variant) > MIN_LARGE_RATIO * gain * needed;
    const isFarSlower = ({ figure, isWide, from, to }: Price) =>
      figure === time?.figure && row !== time && isWide && to > MAX_TIME_RATIO * gain * from;
    const waste = movesFarMore ? moved : pricesOf(variant, rival, scorecard).some(isFarSlower) ? time : undefined;
    return waste && leavesProblem(rival, variant, scorecard) ? undefined : waste;
  };
  const frugal = finishers.filter((variant) => !finishers.some((rival) => findWaste(variant, rival)));
  return scorecard.variants.flatMap((variant) =>
    frugal
      .flatMap((rival) => {
        const cost = findWaste(variant, rival);
        return cost ? { variant, figure: cost.figure, rival, isClear: beatsSignificantly(cost, rival, variant) } : [];
      })
      .slice(0, 1),
  );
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

/**
 * A wide gap in a latency that outlasts the moves. Where too few requests follow them to measure it, a gap over the
 * whole run counts if the rival copies more, since copying then cannot explain it.
 */
export function findLastingPrice(variant: string, rival: string, scorecard: Scorecard): Price | undefined {
  const bytesOf = (name: string) => meanOfFigure(scorecard, 'bytesMoved', name) ?? Number.NaN;
  const isMeasured = (figure: string) =>
    [variant, rival].every((name) => meanOfFigure(scorecard, figure, name) !== null);
  const copiesLess = (1 + TIE_MARGIN) * bytesOf(variant) < bytesOf(rival);
  const lasting = ['get', 'put'].flatMap((op) =>
    isMeasured(`${op}P99AfterMs`) ? `${op}P99AfterMs` : copiesLess ? `${op}P99Ms` : [],
  );
  return pricesOf(variant, rival, scorecard).find(
    ({ figure, isWide, isFromSurvivors }) => isWide && !isFromSurvivors && lasting.includes(figure),
  );
}

/** Whether a variant leaves failed requests, an overloaded node or a much fuller disk, unlike the rival. */
function leavesProblem(variant: string, rival: string, scorecard: Scorecard): boolean {
  const isGrave = ({ figure, kind, isWide }: Price) => isWide && (figure === 'availability' || kind === 'fill');
  return pricesOf(variant, rival, scorecard).some(isGrave) || findLastingPrice(variant, rival, scorecard) !== undefined;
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
