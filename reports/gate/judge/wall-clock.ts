import { holmCorrection } from '../../statistics/holm.ts';
import { medianWithInterval } from '../../statistics/median.ts';
import { mannWhitneyTest } from '../../statistics/rank-tests.ts';
import type { JudgedTask } from '../result.ts';

/**
 * The wall-clock times of one task under both revisions. They are measured alternately, so that a slow phase of the
 * machine affects both.
 */
export interface Timing {
  readonly task: string;
  /** The work of one run of the task, such as `1,000 picks`. */
  readonly unit: string;
  /** The time of each round in milliseconds. `base` and `head` have the same number of rounds. */
  readonly base: readonly number[];
  readonly head: readonly number[];
}

/** A machine's speed varies by this share from minute to minute, so smaller differences are not reported. */
const MIN_EFFECT = 0.15;
/** The accepted probability that noise alone makes any task seem to have changed. */
const SIGNIFICANCE_LEVEL = 0.01;

/**
 * Judges each task's time as a ratio to the base, by the Mann–Whitney test with Holm's correction. Times are noisy, so
 * a result may be `inconclusive`.
 */
export function judgeWallClock(timings: readonly Timing[], minEffect = MIN_EFFECT): readonly JudgedTask[] {
  const chances = holmCorrection(timings.map(({ base, head }) => mannWhitneyTest(base, head)));
  return timings.map((timing, i) => judgeTask(timing, chances[i] ?? 1, minEffect));
}

/** Keeps a regression of the first run only if the second run shows it again. Otherwise the task is inconclusive. */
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
