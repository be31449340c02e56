import { expect, it } from 'vitest';
import { doRetriesMeetFullDisks, LatencyTrend } from './growing-queues.ts';

it.each([
  ['no', Infinity, false, false],
  ['one in 500', 500, false, true],
  ['each', 1, true, true],
])('a trend in which %s request meets a growing queue', (_, every, isRising, mayBeRising) => {
  const trend = new LatencyTrend(4_000);
  for (let ms = 1; ms < 4_000; ms++) trend.add(ms, ms % every === 0 ? 10 + ms / 10 : 10);
  expect([trend.isRising, trend.mayBeRising]).toEqual([isRising, mayBeRising]);
});

it.each([
  [true, 1_000, [1, 1, 1, 0.5]],
  [false, 999, [1, 1, 1, 0.5]],
  [false, 1_000, [1, 1, 0.9, 0.5]],
])('retries meet full disks: %s at a p99 of %d ms, on disks that are %j busy', (expected, value, busy) => {
  const record = {
    scenario: { durationMs: 3 },
    buckets: { widthMs: 1 },
    figures: { getP99Ms: { value } },
    nodes: busy.map((_, i) => ({ id: `data-${i}`, role: 'data' })),
    resources: busy.map((share, i) => ({ resource: 'disk', nodes: [`data-${i}`], utilisation: [0, 0, share] })),
  };
  expect(doRetriesMeetFullDisks(record as never, 1_000, busy.length)).toBe(expected);
});
