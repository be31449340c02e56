import { isAbout, isDuration } from '../../../sim/record/schema.ts';
import type { LargeHarmGap } from '../statistics/harm/gaps.ts';
import { latencyGapsUnderStress } from '../statistics/harm/order.ts';
import { beatsSignificantly, rowOf, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { hasRequestLossObjective } from '../statistics/survivors.ts';
import { variantsFastByFailing, variantsWithInflatedGoodput } from './misleading-values.ts';
import { findLastingPrice, variantsMovingTooLittle, variantsMovingTooMuch } from './movement.ts';
import { byGravity, isWorseOnMostSeeds, leavesWorkUndone, type Price, pricesOf } from './price.ts';

/** Why a variant's value in the deciding figure is not worth its price. `Exclusion` explains the fields. */
export interface Bar {
  readonly variant: string;
  readonly reason: 'calm-time' | 'behind' | 'moved-too-little' | 'leaves-problem' | 'fast-by-failing' | 'sent-more';
  readonly figure: string;
  readonly rival?: string;
  readonly isClear?: boolean;
}

/** The variants that cannot lead in this figure, whatever their value. A variant's first bar counts. */
export function findBars(row: ScorecardRow, scorecard: Scorecard): Bar[] {
  const { figure } = row;
  const each = (reason: Bar['reason'], variants: readonly string[], by = figure) =>
    variants.map((variant) => ({ variant, reason, figure: by }));
  return [
    ...scorecard.outdone.map(({ by, ...pair }): Bar => ({ ...pair, reason: 'behind', figure: by, isClear: true })),
    ...latencyGapsUnderStress(scorecard.harm.gaps).map(barOfStress),
    ...variantsMovingTooMuch(row, scorecard).map((loss): Bar => ({ ...loss, reason: 'behind' })),
    ...each('moved-too-little', variantsMovingTooLittle(row, scorecard), 'bytesMovedOverLeast'),
    ...barsOfPrices(row, scorecard),
    ...each('fast-by-failing', variantsFastByFailing(row, scorecard)),
    ...each('sent-more', variantsWithInflatedGoodput(row, scorecard)),
  ];
}

export function variantsBarredBy(row: ScorecardRow, scorecard: Scorecard): string[] {
  return findBars(row, scorecard).map(({ variant }) => variant);
}

function barOfStress({ worse, figure, better, isClear }: LargeHarmGap): Bar {
  return { variant: worse, reason: 'calm-time', figure, rival: better, isClear };
}

/** Bars the contenders whose lead in a goal on data would cost too much, unless `answeredBy` is written. */
export function barsOfPrices(row: ScorecardRow, scorecard: Scorecard): Bar[] {
  const { isAskedInWriting, contenders } = scorecard.fitness;
  if (isAskedInWriting || !isAbout(row.figure, 'fill', 'moves', 'redundancy')) return [];
  const barring = (variant: string, rival: string) =>
    variant === rival ? [] : findBarringPrices(row, variant, rival, scorecard);
  return contenders.flatMap((variant) =>
    contenders.flatMap((rival): Bar[] => {
      const prices = barring(variant, rival);
      const [ours] = prices;
      const [theirs] = ours ? barring(rival, variant) : [];
      // Of two variants that would bar each other, the one with the graver price is out.
      if (ours && theirs && byGravity(theirs, ours) <= 0) return [];
      const bars = prices.map(({ figure }): Bar => {
        const isClear = beatsSignificantly(rowOf(scorecard, figure) ?? row, rival, variant);
        return { variant, reason: 'leaves-problem', figure, rival, isClear };
      });
      return bars.sort((a, b) => Number(b.isClear) - Number(a.isClear)).slice(0, 1);
    }),
  );
}

function findBarringPrices(row: ScorecardRow, variant: string, rival: string, scorecard: Scorecard): Price[] {
  const isOfMoves = isAbout(row.figure, 'moves');
  const imbalance = rowOf(scorecard, 'ownedPeakToMean');
  const lasting = findLastingPrice(variant, rival, scorecard);
  // Speed is worth failures that an objective permits, or that only the luck of a few seeds shows.
  const mayFail = () =>
    isDuration(row.figure) &&
    (hasRequestLossObjective('availability', scorecard.slos) ||
      !isWorseOnMostSeeds('availability', variant, rival, scorecard));
  return pricesOf(variant, rival, scorecard).filter((price) => {
    if (price.figure === 'availability') return price.isWide && !mayFail();
    if (price.kind === 'latency') return price === lasting;
    if (price.kind === 'fill') return isOfMoves && price.isWide;
    return isOfMoves && price.figure === imbalance?.figure && leavesWorkUndone(imbalance, variant, rival, scorecard);
  });
}
