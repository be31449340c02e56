import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import { confirmRegressions, judgeWallClock, type Timing } from './wall-clock.ts';

const ROUNDS = 20;

/** Times of a machine that slows down now and then, for both sides, and hiccups for either. */
function timing(task: string, factor: number, noise = 0.05): Timing {
  const random = seedrandom.alea(task);
  const times = (scale: number, slowdowns: readonly number[]) =>
    slowdowns.map((slowdown) => scale * slowdown * (1 + noise * random()) * (random() < 0.1 ? 1.5 : 1));
  const slowdowns = Array.from({ length: ROUNDS }, () => 1 + 0.1 * random());
  return { task, unit: 'picks', base: times(1, slowdowns), head: times(factor, slowdowns) };
}

const judgements = (timings: Timing[]) => judgeWallClock(timings).map(({ judgement }) => judgement);

describe('the wall clock', () => {
  it('detects slower and faster tasks despite noise', () => {
    const timings = [timing('a', 1), timing('b', 1.05), timing('c', 1.5), timing('d', 0.6)];
    expect(judgements(timings)).toEqual(['same', 'same', 'regressed', 'improved']);
    expect(judgeWallClock(timings)[2]?.ratio).toBeCloseTo(1.5, 1);
  });

  it('says so where it is too noisy to judge', () => {
    expect(judgements([timing('a', 1.05, 3)])).toEqual(['inconclusive']);
  });

  it('raises no false alarm over forty unchanged tasks', () => {
    const timings = Array.from({ length: 40 }, (_, i) => timing(`task ${i}`, 1, 0.3));
    expect(judgements(timings).filter((judgement) => judgement === 'regressed')).toEqual([]);
  });

  it('counts a regression only if it shows again', () => {
    const first = judgeWallClock([timing('a', 1), timing('b', 1.5), timing('c', 1.5)]);
    const second = judgeWallClock([timing('b', 1.5), timing('c', 1)]);
    expect(confirmRegressions(first, second).map(({ judgement }) => judgement)).toEqual([
      'same',
      'regressed',
      'inconclusive',
    ]);
  });
});
