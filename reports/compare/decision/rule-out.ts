import type { Gap } from '../statistics/harm/gaps.ts';
import { beatsSignificantly, rankVariants, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { behindInHarm, behindInLaterFigures, comesBeforeHarm, isStepOfHarm, moreHarmful } from './by-harm.ts';
import { gapsUnderStress, variantsFastByFailing, variantsSentMore } from './flattered.ts';
import { unfinishedJobs, wastefulMoves } from './movement.ts';
import { asksForBaselineRank } from './ranking.ts';
import { leadersInFigure } from './ties.ts';

/** The steps of `sim/docs/reference/statistics.md`, in order. */
export const VERDICT_STEPS = ['requirements', 'stress', 'question', 'harm', 'other-figures'] as const;

/** Why a variant may not lead. */
export interface Exclusion {
  readonly variant: string;
  readonly step: (typeof VERDICT_STEPS)[number];
  /** `behind` and `harm` are differences to `rival`, in a figure and in the order of harm. */
  readonly reason:
    | 'unfit'
    | 'yardstick'
    | 'calm-time'
    | 'fast-by-failing'
    | 'sent-more'
    | 'moved-too-little'
    | 'harm'
    | 'no-sample'
    | 'behind';
  readonly figure?: string | undefined;
  readonly rival?: string | undefined;
  /** Whether the difference to the rival is significant. */
  readonly isClear?: boolean | undefined;
}

export interface Ruling {
  /** The variants that may lead, the best in the deciding figure first. */
  readonly candidates: readonly string[];
  readonly leaders: readonly string[];
  /** Why variants are no candidates. One variant can have several reasons, of which the first counts. */
  readonly barred: readonly Exclusion[];
  /** Why candidates do not lead. */
  readonly outdone: readonly Exclusion[];
}

/** Rules variants out, step by step. Winner, ranking and sweep all take their leaders from here. */
export function ruleOut(row: ScorecardRow, scorecard: Scorecard): Ruling {
  const barred = [...failingRequirements(scorecard), ...findBars(row, scorecard), ...lackingSamples(row, scorecard)];
  const candidates = without(barred, rankVariants(row, scorecard.variants));
  const outdone =
    isStepOfHarm(row, scorecard) && !isRanking(scorecard)
      ? behindInLaterFigures(candidates, scorecard).map(
          (loss): Exclusion => ({ ...loss, step: 'other-figures', reason: 'behind', isClear: true }),
        )
      : behindInFigure(candidates, barred, row, scorecard);
  return { candidates, leaders: without(outdone, candidates), barred, outdone };
}

/** The variants that could not lead in a figure, even if they were fit and had its best value. */
export function barredVariants(row: ScorecardRow, scorecard: Scorecard): readonly string[] {
  return findBars(row, scorecard).map(({ variant }) => variant);
}

export function barredFor(reason: Exclusion['reason'], { barred }: Pick<Ruling, 'barred'>): string[] {
  return barred.flatMap((each) => (each.reason === reason ? each.variant : []));
}

/** The significant wins of the leaders over variants that move far more data. */
export function winsByMovingLess({ barred, leaders }: Ruling) {
  return barred.flatMap(({ variant: worse, reason, figure, rival: better, isClear }) =>
    reason === 'behind' && isClear && figure && better && leaders.includes(better) ? { figure, better, worse } : [],
  );
}

/** If no variant is fit, a plain comparison still says which came nearest. */
function failingRequirements(scorecard: Scorecard): Exclusion[] {
  const { fit, contenders, yardsticks } = scorecard.fitness;
  const admitted = scorecard.isSweep || isRanking(scorecard) ? fit : contenders;
  return scorecard.variants
    .filter((variant) => !admitted.includes(variant))
    .map((variant) => ({
      variant,
      step: 'requirements',
      reason: yardsticks.includes(variant) ? 'yardstick' : 'unfit',
    }));
}

function findBars(row: ScorecardRow, scorecard: Scorecard): Exclusion[] {
  const inRow = { step: stepOf(row, scorecard), figure: row.figure };
  return [
    ...gapsUnderStress(scorecard).map((gap): Exclusion => ({ ...ofHarm(gap), step: 'stress', reason: 'calm-time' })),
    ...wastefulMoves(row, scorecard).map((loss): Exclusion => ({ ...loss, step: 'question', reason: 'behind' })),
    ...unfinishedJobs(row, scorecard).map(
      (variant): Exclusion => ({
        variant,
        step: 'question',
        reason: 'moved-too-little',
        figure: 'bytesMovedOverLeast',
      }),
    ),
    ...variantsFastByFailing(row, scorecard).map(
      (variant): Exclusion => ({ variant, ...inRow, reason: 'fast-by-failing' }),
    ),
    ...variantsSentMore(row, scorecard).map((variant): Exclusion => ({ variant, ...inRow, reason: 'sent-more' })),
    ...behindInHarm(row, scorecard).map(ofHarm),
  ];
}

function lackingSamples(row: ScorecardRow, scorecard: Scorecard): Exclusion[] {
  return row.cells
    .filter(({ rankedBy }) => rankedBy === null)
    .map(({ variant }) => ({ variant, step: stepOf(row, scorecard), reason: 'no-sample', figure: row.figure }));
}

/** The deciding figure rules out those that are behind in it, and harm breaks its tie. */
function behindInFigure(
  candidates: readonly string[],
  barred: Ruling['barred'],
  row: ScorecardRow,
  scorecard: Scorecard,
): Exclusion[] {
  const { tied, mayBreakTie } = leadersInFigure(candidates, barredFor('fast-by-failing', { barred }), row, scorecard);
  const [rival] = tied;
  const behind = candidates
    .filter((variant) => !tied.includes(variant))
    .map((variant): Exclusion => {
      const isClear = beatsSignificantly(row, rival ?? '', variant);
      return { variant, step: stepOf(row, scorecard), reason: 'behind', figure: row.figure, rival, isClear };
    });
  return [...behind, ...(mayBreakTie ? moreHarmful(tied, scorecard).map(ofHarm) : [])];
}

function stepOf(row: ScorecardRow, scorecard: Scorecard): Exclusion['step'] {
  if (comesBeforeHarm(row, scorecard)) return 'question';
  return isStepOfHarm(row, scorecard) ? 'harm' : 'other-figures';
}

function ofHarm({ worse, figure, better, isClear }: Gap): Exclusion {
  return { variant: worse, step: 'harm', reason: 'harm', figure, rival: better, isClear };
}

function isRanking(scorecard: Scorecard): boolean {
  return !scorecard.isSweep && asksForBaselineRank(scorecard);
}

function without(exclusions: readonly Exclusion[], variants: readonly string[]): string[] {
  return variants.filter((variant) => !exclusions.some((each) => each.variant === variant));
}
