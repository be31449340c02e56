import { cellOf, rankVariants, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { variantsFastByFailing } from './deciding-figure.ts';

/** A lead is wide if the leader's worst seed beats the rival's best seed by this factor. */
const MIN_WIDE_LEAD_RATIO = 2;

/** For a comparison without a winner: the fit variants with the best mean, and the variant to compare them with. */
export function findLeadersByMean(row: ScorecardRow, card: Scorecard) {
  const failing = variantsFastByFailing(row, card);
  const order = rankVariants(row, card.fitness.fit).filter((variant) => !failing.includes(variant));
  const leaders = order.filter((variant) => cellOf(row, variant)?.mean === cellOf(row, order[0])?.mean);
  const others = rankVariants(row, card.variants).filter((variant) => !leaders.includes(variant));
  const against = others.includes(card.baseline) ? card.baseline : others[0];
  const ahead = cellOf(row, leaders[0]);
  const behind = cellOf(row, against);
  if (against === undefined || ahead === undefined || behind === undefined) return undefined;
  const [low, high] = row.better === 'lower' ? [ahead, behind] : [behind, ahead];
  const isKnown = !low.atLeast && [low, high].every(({ samples, trials }) => samples === trials);
  return {
    leaders,
    against,
    isWide: isKnown && low.most !== null && high.least !== null && MIN_WIDE_LEAD_RATIO * low.most < high.least,
  };
}
