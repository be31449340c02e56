import {
  beatsSignificantly,
  differNegligibly,
  rankVariants,
  type Scorecard,
  type ScorecardRow,
} from '../statistics/scorecard.ts';
import { isDecidingHarmRow, significantHarmAdvantages } from './by-harm.ts';
import { rankableHeadlineRows } from './deciding-figure.ts';
import { findWonTie } from './front.ts';
import { type EliminationResult, variantsExcludedFor, winsInPrice } from './rule-out.ts';
import { groupBySloResult } from './split.ts';

/** A claim that one variant is significantly better than another in a figure. */
export interface SignificantWin {
  readonly figure: string;
  readonly better: string;
  readonly worse: string;
}

/** The outcome of a plain comparison, before its caveats. `Decision` explains the fields that it shares. */
export interface WinnerChoice {
  readonly kind: 'undecided' | 'nearest' | 'winner';
  readonly best: readonly string[];
  readonly leaders: readonly string[];
  readonly against: string | null;
  readonly claims: readonly SignificantWin[];
  /** The significant differences in the leaders' favour. */
  readonly wins: readonly SignificantWin[];
  /** The variants that lose in one of the `wins`, or are significantly unfit. */
  readonly losers: readonly string[];
}

/** The variants that no step has ruled out win if they beat another variant significantly. */
export function chooseWinners(elimination: EliminationResult, row: ScorecardRow, scorecard: Scorecard): WinnerChoice {
  const { fit, yardsticks } = scorecard.fitness;
  const { leaders } = elimination;
  const wins = winsOfLeaders(elimination, row, scorecard);
  const bySplit = isPassFailSplitSignificant(scorecard) ? claimsAgainstUnfit(row, leaders, scorecard) : [];
  const losers = scorecard.variants.filter((variant) => [...wins, ...bySplit].some(({ worse }) => worse === variant));
  const outdone = losers.filter((variant) => ![...leaders, ...yardsticks].includes(variant));
  const tie = findWonTie(leaders, elimination, scorecard);
  const against = tie?.front.against ?? chooseLoser(row, outdone, [...wins, ...bySplit], scorecard);
  const direct = wins.filter(({ figure, worse }) => worse === against || scorecard.harm.figures.includes(figure));
  const evidence = {
    claims: distinctClaims([...claimsOfFigures(row, scorecard), ...direct, ...bySplit]),
    wins,
    losers,
  };
  if (leaders.length === 0 || (!isPassFailSplitSignificant(scorecard) && outdone.length === 0)) {
    const leadsInHarm = variantsExcludedFor('harm', elimination).length > 0 && groupBySloResult(scorecard) === null;
    return { ...evidence, kind: 'undecided', best: [], leaders: leadsInHarm ? leaders : [], against: null };
  }
  const found = { ...evidence, leaders, against };
  return fit.length === 0 ? { ...found, kind: 'nearest', best: [] } : { ...found, kind: 'winner', best: leaders };
}

/** Whether some variants are fit and others are not, and that split is significant. */
export function isPassFailSplitSignificant({ fitness: { isBeyondChance, fit, unfit } }: Scorecard): boolean {
  return isBeyondChance && fit.length > 0 && unfit.length > 0;
}

function winsOfLeaders(elimination: EliminationResult, row: ScorecardRow, scorecard: Scorecard): SignificantWin[] {
  const { candidates, leaders } = elimination;
  const winsInHarm = (ahead: readonly string[]): SignificantWin[] =>
    significantHarmAdvantages(ahead, scorecard).map(({ figure, better, worse }) => ({ figure, better, worse }));
  const byPrice = winsInPrice(elimination);
  if (isDecidingHarmRow(row, scorecard)) return [...byPrice, ...winsInHarm(candidates)];
  const wins = row.apart
    .filter(({ better }) => better === candidates[0])
    .map((pair) => ({ figure: row.figure, ...pair }));
  // Less harm is no win while the goal figure is undecided, since it may come from doing less of the work.
  const isSettled = wins.length + byPrice.length > 0 || isPassFailSplitSignificant(scorecard);
  return isSettled ? [...wins, ...byPrice, ...winsInHarm(leaders)] : [];
}

/**
 * Picks the variant to compare the leaders with: the baseline if beaten, or else the best beaten variant. Variants that
 * lost in the deciding figure itself take priority.
 */
function chooseLoser(
  row: ScorecardRow,
  beaten: readonly string[],
  wins: readonly SignificantWin[],
  scorecard: Scorecard,
) {
  const inRow = beaten.filter((variant) =>
    wins.some(({ figure, worse }) => figure === row.figure && worse === variant),
  );
  const losers = inRow.length > 0 ? inRow : beaten;
  return rankVariants(row, losers.includes(scorecard.baseline) ? [scorecard.baseline] : losers)[0] ?? null;
}

function distinctClaims(claims: readonly SignificantWin[]): readonly SignificantWin[] {
  return [...new Map(claims.map((claim) => [JSON.stringify(claim), claim])).values()];
}

/**
 * Claims that the leaders beat each unfit variant. A variant that failed on only some seeds may still equal the
 * leaders, so that claim needs a significant difference.
 */
function claimsAgainstUnfit(
  row: ScorecardRow,
  best: readonly string[],
  { fitness, rows }: Scorecard,
): SignificantWin[] {
  const isApart = ({ figure, better, worse }: SignificantWin) =>
    rows.some((each) => each.figure === figure && beatsSignificantly(each, better, worse));
  return fitness.unfit.flatMap(({ variant: worse, missed, failedShare }) =>
    (missed.length > 0 ? missed : [row.figure])
      .flatMap((figure) => best.map((better) => ({ figure, better, worse })))
      .filter((claim) => failedShare === 1 || isApart(claim)),
  );
}

/**
 * The claims about the headline figures: a variant beats all others, or at least the baseline. A negligible difference
 * is claimed only in the deciding figure, where the verdict rests on it.
 */
function claimsOfFigures(deciding: ScorecardRow, scorecard: Scorecard): SignificantWin[] {
  return rankableHeadlineRows(scorecard).flatMap((row) => {
    const { figure, apart, best, leaders } = row;
    return apart
      .filter(({ better, worse }) => better === best || (better === leaders[0] && worse === scorecard.baseline))
      .filter(({ better, worse }) => figure === deciding.figure || !differNegligibly(row, better, worse))
      .map((pair) => ({ figure, ...pair }));
  });
}
