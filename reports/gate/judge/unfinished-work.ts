import { definitionOf } from '../../../sim/record/schema.ts';
import { formatPercent, formatSeeds } from '../../answer/format.ts';
import { movedClearlyLess } from '../../compare/statistics/rebalancing.ts';
import { oneSidedSignedRankTest } from '../../statistics/rank-tests.ts';
import type { MeasuredFigure, MeasuredVariant } from '../measurement.ts';
import type { Policy } from '../policy.ts';
import { cannotJudge, type FigureComparison, judgeFigure } from './figure.ts';

/**
 * A rebalancer that stalls or gives up moves fewer bytes in less time. These rules keep that from passing as an
 * improvement.
 */

/**
 * Like {@link judgeFigure}, but for values that may be lower bounds. A lower bound in this run cannot prove an
 * improvement, and a lower bound in the baseline cannot prove a regression.
 */
export function judgeWithBounds(
  base: MeasuredFigure,
  head: MeasuredFigure,
  policy: Policy,
  seeds: readonly number[],
  level: number,
): FigureComparison {
  const plain = judgeFigure(base, head, policy, seeds, level);
  if (policy.better === 'higher' || plain.judgement === 'cannot-judge') return plain;
  const before = base.cutShort ?? [];
  const now = head.cutShort ?? [];
  const compared: FigureComparison = {
    ...plain,
    ...(before.length > 0 && { baseAtLeast: true }),
    ...(now.length > 0 && { headAtLeast: true }),
  };
  const changed = seeds.filter((_, i) => head.values[i] !== base.values[i]);
  if (policy.kind === 'budget' || policy.kind === 'exact' || changed.length === 0) return compared;
  const bounds = [...describeBounds('the baseline', before), ...describeBounds('this run', now)];
  if (bounds.length === 0) return compared;
  const note = bounds.join('; ');
  const bounded = { ...compared, interval: null, chance: null, note };
  if (judgeFigure(raiseLowerBounds(head, base, seeds), head, policy, seeds, level).judgement === 'regressed')
    return { ...bounded, judgement: 'regressed', note: [compared.note, note].filter(Boolean).join('; ') };
  // Old baselines mark no lower bounds, so a seed with the same value counts as unchanged.
  const signs = changed.map((seed) => Number(now.includes(seed)) - Number(before.includes(seed)));
  // All differences have the same size here, so the signed-rank test acts as a sign test.
  const chance = oneSidedSignedRankTest(signs);
  if (policy.kind === 'paired' ? chance <= level : signs.includes(1))
    return cannotJudge(`${note}; if that is no fault, try a longer duration or accept the current figures`);
  // More seeds can tell whether the moves now finish less often.
  if (signs.includes(1)) return { ...bounded, judgement: 'unclear', chance };
  // They can also tell whether the seeds that did finish have got worse.
  if (compared.judgement === 'regressed' || compared.judgement === 'unclear')
    return { ...bounded, judgement: 'unclear', chance: compared.chance };
  return now.length > 0 ? { ...bounded, judgement: 'unclear' } : bounded;
}

/** Whether even the worst values would pass against this baseline, as they do if it has only lower bounds. */
export function cannotFail(base: MeasuredFigure, policy: Policy, seeds: readonly number[], level: number): boolean {
  const { cutShort, ...exact } = base;
  const extremes = [0, base.unit === 'fraction' ? 1 : Number.MAX_SAFE_INTEGER].map((value) => ({
    ...exact,
    values: seeds.map(() => value),
  }));
  return extremes.every(
    (head) => !['regressed', 'cannot-judge'].includes(judgeWithBounds(base, head, policy, seeds, level).judgement),
  );
}

function describeBounds(side: string, seeds: readonly number[]): string[] {
  return seeds.length === 0 ? [] : [`${side} did not finish with ${formatSeeds(seeds)}, so its value is a lower bound`];
}

/**
 * Raises each lower bound in the baseline to this run's value, since the true baseline value may have been that high.
 */
function raiseLowerBounds(head: MeasuredFigure, base: MeasuredFigure, seeds: readonly number[]): MeasuredFigure {
  const values = seeds.map((seed, i) => {
    const before = base.values[i] ?? null;
    const now = head.values[i] ?? null;
    return before !== null && now !== null && base.cutShort?.includes(seed) ? Math.max(before, now) : before;
  });
  return { ...base, values };
}

function isCostOfMoving(figure: string): boolean {
  const { subject, better, needs, isPart } = definitionOf(figure);
  return subject === 'moves' && better === 'lower' && (!needs || needs === 'zones') && !isPart;
}

/**
 * Marks a rebalancing cost as regressed, whatever its value, if this run moved clearly less data than necessary and
 * less than the baseline did.
 */
export function failIfMovesAreMissing(
  compared: FigureComparison,
  figure: string,
  { movedShare: before = 0 }: MeasuredVariant,
  { movedShare: now }: MeasuredVariant,
): FigureComparison {
  // A run without a share cannot show that it did the work, so it is judged as if it had moved nothing.
  if (!isCostOfMoving(figure) || !movedClearlyLess(now ?? 0, before) || compared.judgement === 'regressed')
    return compared;
  const needed = 'the bytes that the change of members needs';
  const note =
    now === undefined
      ? `the baseline moved ${formatPercent(before, 3)} of ${needed}; ` +
        'this run moved none of them, did not finish, or left replicas missing'
      : `this run moved only ${formatPercent(now)} of ${needed}, the baseline ${formatPercent(before, 3)}`;
  return { ...compared, ...cannotJudge(note), judgement: 'regressed', base: compared.base, head: compared.head };
}
