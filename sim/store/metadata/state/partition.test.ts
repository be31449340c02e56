import { describe, expect, it } from 'vitest';
import { codeOf } from '../../../algorithms/codes/code.ts';
import { blockDigest } from '../../messages/block-digest.ts';
import { Partition } from './partition.ts';

/** One block in 2+1, while shard 1 moves from b to d. */
function moving(): Partition {
  const partition = new Partition(0, codeOf(2, 1));
  const stripe = { dataShards: 2, lengthBytes: 9, checksums: [10, 11, 12] };
  partition.replicas = ['a', 'b', 'c'];
  partition.add({ id: 'x', partition: 0, sizeBytes: 9, checksum: 1, stripe }, partition.replicas, 0);
  partition.beginMove('b', 'd', 0);
  return partition;
}

describe('a partition of shards', () => {
  it('copies a shard from its holder, or else reads k distinct others', () => {
    expect(moving().readsFor(1, ['a', 'b', 'c'])).toEqual(['b']);
    expect(moving().readsFor(0, ['b', 'd', 'c'])).toEqual(['b', 'c']);
    expect(moving().readsFor(0, ['b', 'd'])).toEqual([]);
  });

  it('expects the size and checksum of its own shard of each holder', () => {
    const partition = moving();
    expect([partition.bytes, partition.lackedBytes('d'), partition.expectedDigest('d')]).toEqual([5, 5, 0]);
    partition.held('d', 'x');
    expect(partition.expectedDigest('d')).toBe(blockDigest('x', 11));
  });

  it('keeps the position of a former owner until it drops its shards', () => {
    const partition = moving();
    partition.commitMove('b', 'd', 0);
    expect(partition.replicas.map((from) => partition.holdsOtherShard('b', from))).toEqual([true, false, true]);
    partition.beginDrop('b');
    expect(partition.positions.size).toBe(0);
  });
});
