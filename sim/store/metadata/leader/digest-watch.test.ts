import { expect, it } from 'vitest';
import { codeOf } from '../../../algorithms/codes/code.ts';
import { Partition } from '../state/partition.ts';
import { DigestWatch } from './digest-watch.ts';

it('a partition differs once its holder no longer lists it', () => {
  const partition = new Partition(0, codeOf(1, 2));
  partition.replicas = ['data-1'];
  partition.add({ id: 'c.1.1', partition: 0, sizeBytes: 3, checksum: 7 }, ['data-1'], 0);
  const state = { partitions: [partition], partition: () => partition };
  const watch = new DigestWatch(state as never, { hasConfirmations: false } as never);
  const differingAfter = (digests: number[][], nowMs: number) => {
    watch.onBeat({ id: 'data-1', digests } as never, nowMs);
    watch.compareUnreported(nowMs);
    return [...watch.persistent('data-1', nowMs)];
  };
  expect(differingAfter([[0, partition.expectedDigest('data-1'), 1]], 1_000)).toEqual([]);
  expect(differingAfter([], 2_000)).toEqual([0]);
});
