import { expect, it } from 'vitest';
import { partial } from '../testdata/made-up.ts';
import { timeStepsOf } from './time-steps.ts';

/** Replicas of 1,000 bytes, on disks of which the fastest copies 100 a second. */
function steps(partitions: number, bytesPerSecond: number, pace?: number) {
  const disks = [10, 100].map((bandwidthBytesPerS) => ({ spec: { bandwidthBytesPerS } }));
  const settings = { partitions, replication: 3, transfers: { bytesPerSecond } };
  return timeStepsOf(partial({ settings, disks, sizes: { meanBytes: 1_000 } }), pace);
}

it('times a transfer by the lowest of limit, pace and fastest disk', () => {
  expect([steps(1, 50), steps(1, 500), steps(1, 50, 20)].map(({ transferMs }) => transferMs)).toEqual([
    20_000, 10_000, 50_000,
  ]);
});

it('plays larger clusters more coarsely', () => {
  expect([5_000, 20_000].map((partitions) => steps(partitions, 100).batchMs)).toEqual([1_250, 2_500]);
  expect(steps(1_024, 100).replanEveryMs).toBe(20_000);
});
