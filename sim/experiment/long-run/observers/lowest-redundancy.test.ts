import { expect, it } from 'vitest';
import { LowestRedundancyTracker } from './lowest-redundancy.ts';

it.each([
  ['the longer of two alike', { 0: [2, 2], 5: [3, 3], 10: [2, 3], 90: [3, 3] }, { sinceMs: 10, untilMs: 90 }],
  ['the one with fewer shards', { 0: [2, 2], 50: [1, 2], 51: [2, 2], 200: [3, 3] }, { sinceMs: 50, untilMs: 51 }],
  ['all of one that widens', { 0: [2, 3], 50: [2, 2], 60: [3, 3] }, { sinceMs: 0, atMs: 50, partitions: 2 }],
  ['one that never ends', { 0: [0, 0], 50: [3, 3], 60: [0, 3] }, { sinceMs: 60, partitions: 1 }],
])('the closest call is %s', (_, shardsByTime, worst) => {
  const call = new LowestRedundancyTracker(new Map());
  for (const [ms, shards] of Object.entries(shardsByTime)) {
    for (const [partition, left] of shards.entries()) call.set(partition, left, 3);
    call.tick(Number(ms), () => ({ replicas: [], bytes: 1 }));
  }
  expect(call.worst).toMatchObject(worst);
});
