import { expect, it } from 'vitest';
import { LatencyTrend } from './growing-queues.ts';

it.each([
  ['no', Infinity, false, false],
  ['one in 500', 500, false, true],
  ['each', 1, true, true],
])('a trend in which %s request meets a growing queue', (_, every, isRising, mayBeRising) => {
  const trend = new LatencyTrend(4_000);
  for (let ms = 1; ms < 4_000; ms++) trend.add(ms, ms % every === 0 ? 10 + ms / 10 : 10);
  expect([trend.isRising, trend.mayBeRising]).toEqual([isRising, mayBeRising]);
});
