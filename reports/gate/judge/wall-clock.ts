import { holmCorrection } from '../../statistics/holm.ts';
import { medianWithInterval } from '../../statistics/median.ts';
import { mannWhitneyTest } from '../../statistics/rank-tests.ts';
import type { JudgedTask } from '../result.ts';

/** Wall-clock times of one task on both sides, taken in turns so that a slow spell of the machine hits both. */
export interface Timing {
  readonly task: string;
  /** What one run of it does: `1,000 picks`. */
  readonly unit: string;
  /** In ms, one a round, in the order of the rounds; as many on both sides. */
  readonly base: readonly number[];
  readonly head: readonly number[];
}

/** Machines differ from one minute to the next by this much: smaller differences are not reported. */
const MIN_EFFECT = 0.15;
/** Chance that noise alone makes any of all tasks seem to have changed. */
const SIGNIFICANCE_LEVEL = 0.01;

/**
 * Judges each task's time as a ratio to the base, by the Mann–Whitney test with Holm's correction. Times are noisy, so
 * a result may be `inconclusive`.
 */
export function judgeWallClock(timings: readonly Timing[], minEffect = MIN_EFFECT): readonly JudgedTask[] {
  const chances = holmCorrection(timings.map(({ base, head }) => mannWhitneyTest(base, head)));
  return timings.map((timing, i) => judgeTask(timing, chances[i] ?? 1, minEffect));
}

/** The first verdicts, of which a regression counts only if it shows again in a second run of its tasks. */
export function confirmRegressions(first: readonly JudgedTask[], second: readonly JudgedTask[]): readonly JudgedTask[] {
  return first.map((row) => {
    if (row.judgement !== 'regressed') return row;
    const again = second.find(({ task }) => task === row.task);
    if (again?.judgement === 'regressed') return again;
    return { ...row, judgement: 'inconclusive', note: 'slower at first, but not when it was run again' };
  });
}

function judgeTask({ task, unit, base, head }: Timing, chance: number, minEffect: number): JudgedTask {
  const { value, low, high } = medianWithInterval(head.map((time, i) => time / (base[i] ?? Number.NaN)));
  const interval = [low, high] as const;
  const judgement = verdictOf(value, interval, chance, minEffect);
  return { task, unit, judgement, ratio: value, interval, chance, rounds: head.length, note: '' };
}

function verdictOf(
  ratio: number,
  [low, high]: readonly [number, number],
  chance: number,
  minEffect: number,
): JudgedTask['judgement'] {
  const most = 1 + minEffect;
  const least = 1 / most;
  if (low > least && high < most) return 'same';
  if (chance > SIGNIFICANCE_LEVEL) return 'inconclusive';
  return ratio > most ? 'regressed' : ratio < least ? 'improved' : 'inconclusive';
}
