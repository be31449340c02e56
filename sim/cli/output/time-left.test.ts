import { afterEach, expect, it, vi } from 'vitest';
import type { TrialProgress } from '../../experiment/runner/trial-progress.ts';
import { TimeLeftEstimator } from './time-left.ts';

afterEach(() => vi.restoreAllMocks());

/** A clock that started at 0, and has had these reports at these seconds. */
function after(...reports: [second: number, progress: Partial<TrialProgress>][]): TimeLeftEstimator {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const clock = new TimeLeftEstimator();
  clock.start();
  for (const [second, progress] of reports) {
    now.mockReturnValue(1_000 * second);
    clock.noteProgress({ variant: 'a', seed: 1, activity: 'playing the traffic', share: 0, running: 2, ...progress });
  }
  return clock;
}

it('goes by the running trial until one has ended, and counts the trials that wait', () => {
  const clock = after([5, { activity: 'filling the store', share: 0.9 }], [10, { share: 0.1 }], [20, { share: 0.3 }]);
  expect(clock.describe(2, false)).toEqual(['about 35 s left']);
  expect(clock.describe(3, true)).toEqual(['about 90 s left in this round']);
  clock.countTrial();
  expect(clock.describe(30, false)).toEqual(['about 10 min left']);
});

it('tells hours from a tiny share', () => {
  expect(after([1, {}], [11, { share: 0.0005 }]).describe(1, false)).toEqual(['about 6 h left']);
});

it('says nothing while the pace is unknown', () => {
  const filling = { activity: 'filling the store' } as const;
  expect(after([1, { share: 0.2 }]).describe(1, false)).toEqual([]);
  expect(after([1, filling], [2, { ...filling, share: 0.5 }]).describe(1, false)).toEqual([]);
  expect(after([1, {}], [2, { seed: 2, share: 0.5 }]).describe(1, false)).toEqual([]);
});
