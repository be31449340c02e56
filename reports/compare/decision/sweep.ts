import { beatsSignificantly, rankVariants, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { significantHarmAdvantages } from './by-harm.ts';
import { distinguishesVariants, findDecidingRow, rankableHeadlineRows, variesByVariant } from './deciding-figure.ts';
import { type EliminationResult, winsInPrice } from './rule-out.ts';

/** Which value of a swept setting to use. */
interface SweepDecision {
  /** `unsure`: the first leader has the best mean, but its lead is not significant. */
  readonly kind: 'none-fits' | 'unsure' | 'best';
  readonly figure: string;
  /** The fit variant with the best mean, then the variants that it does not beat significantly. */
  readonly leaders: readonly string[];
  /** The fit variant with the second best mean. */
  readonly runnerUp?: string | undefined;
}

/** The figure that decides a sweep: the first goal figure that varies. Objectives only rule values out. */
export function decidingRowOfSweep(scorecard: Scorecard): ScorecardRow | undefined {
  if (scorecard.outdone.length > 0) return findDecidingRow(scorecard);
  const rows = rankableHeadlineRows(scorecard);
  const asked = scorecard.fitness.asked.flatMap((name) => rows.filter(({ figure }) => figure === name));
  const telling = asked.filter((row) => distinguishesVariants(row, scorecard));
  const isTie = scorecard.harm.deciding !== null && telling.length === 0;
  const inOrder = scorecard.fitness.isAskedInWriting ? asked : [...telling, ...asked];
  return (isTie ? undefined : inOrder.find(variesByVariant)) ?? findDecidingRow(scorecard);
}

export function decideSweep(elimination: EliminationResult, row: ScorecardRow, scorecard: Scorecard): SweepDecision {
  const { candidates, leaders } = elimination;
  const { fit, unfit, isBeyondChance } = scorecard.fitness;
  const order = rankVariants(row, fit);
  const [first] = leaders;
  if (first === undefined) return { kind: order.length === 0 ? 'none-fits' : 'unsure', figure: row.figure, leaders };
  const beatsFit = order.some((variant) => !leaders.includes(variant) && beatsSignificantly(row, first, variant));
  const surelyMisses = unfit.some(({ variant, missed }) =>
    scorecard.rows.some((each) => missed.includes(each.figure) && beatsSignificantly(each, first, variant)),
  );
  const harmsLess = significantHarmAdvantages(leaders, scorecard).length > 0;
  const costsLess = winsInPrice(elimination).length > 0;
  const isSure = beatsFit || costsLess || harmsLess || order.length < fit.length || isBeyondChance || surelyMisses;
  return {
    kind: isSure ? 'best' : 'unsure',
    figure: row.figure,
    leaders,
    runnerUp: candidates.find((variant) => variant !== first),
  };
}
