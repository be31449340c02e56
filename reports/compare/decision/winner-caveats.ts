import { isOutdone, rankVariants, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { isDecidingHarmRow } from './by-harm.ts';
import {
  type Caveat,
  caveatsNamingVariants,
  favouredByChanceCaveats,
  unfinishedMoveCaveats,
  worstSeedCaveats,
} from './caveats.ts';
import { type EliminationResult, variantsExcludedFor } from './rule-out.ts';
import { MAX_NAMED_VARIANTS } from './ties.ts';
import { isPassFailSplitSignificant, type WinnerChoice } from './winners.ts';

/** Gathers what a reader must know about a choice. Nothing here changes who wins. */
export function caveatsOfChoice(
  choice: WinnerChoice,
  elimination: EliminationResult,
  row: ScorecardRow,
  scorecard: Scorecard,
): Caveat[] {
  if (choice.kind === 'undecided')
    return scorecard.fitness.fit.length === 0 ? [] : caveatsNamingVariants('unfit', unfitOf(scorecard));
  return [...caveatsOnLeaders(choice, row, scorecard), ...caveatsOnRivals(choice, elimination, row, scorecard)];
}

/** What may flatter the leaders. */
export function caveatsOnLeaders(
  { leaders, against }: Pick<WinnerChoice, 'leaders' | 'against'>,
  row: ScorecardRow,
  scorecard: Scorecard,
): Caveat[] {
  const [first = ''] = leaders;
  return [
    ...(against === null || isOutdone(against, scorecard) ? [] : worstSeedCaveats(row, first, against)),
    ...(against === null ? [] : favouredByChanceCaveats(row, leaders, against, scorecard)),
    ...unfinishedMoveCaveats(leaders, scorecard),
  ];
}

function caveatsOnRivals(
  choice: WinnerChoice,
  elimination: EliminationResult,
  row: ScorecardRow,
  scorecard: Scorecard,
): Caveat[] {
  const { leaders, wins, losers } = choice;
  const { fit, contenders } = scorecard.fitness;
  const isSplit = isPassFailSplitSignificant(scorecard);
  const isBeaten = (variant: string) => wins.some(({ worse }) => worse === variant);
  const order = rankVariants(row, scorecard.variants);
  const trailsBeaten = (variant: string) =>
    wins.some(({ figure, worse }) => figure === row.figure && order.indexOf(worse) < order.indexOf(variant));
  const failing = variantsExcludedFor('fast-by-failing', elimination);
  const harmful = [
    ...variantsExcludedFor('harm', elimination),
    ...variantsExcludedFor('calm-time', elimination),
  ].filter((each) => !failing.includes(each));
  const rivals = [...(isDecidingHarmRow(row, scorecard) ? [] : elimination.candidates), ...new Set(harmful)];
  const alsoFit = isSplit && fit.length <= MAX_NAMED_VARIANTS ? rankVariants(row, fit).filter(isBeaten) : [];
  const passedOver = contenders.filter((variant) => failing.includes(variant) && !isBeaten(variant));
  const unbeaten = rivals.filter((each) => !leaders.includes(each) && !isBeaten(each) && !trailsBeaten(each));
  return [
    ...caveatsNamingVariants('also-fit', alsoFit),
    ...caveatsNamingVariants('fast-by-failing', passedOver),
    ...caveatsNamingVariants('not-significant', unbeaten),
    ...caveatsNamingVariants('unfit', isSplit ? unfitOf(scorecard).filter((variant) => !losers.includes(variant)) : []),
  ];
}

function unfitOf({ fitness }: Scorecard): string[] {
  return fitness.unfit.map(({ variant }) => variant);
}
