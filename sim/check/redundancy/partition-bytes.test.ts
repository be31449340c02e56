import { describe, expect, it } from 'vitest';
import { type KeyBlocksLookup, PartitionSizeTracker } from './partition-bytes.ts';

/** A stand-in for metadata's versions, and the count of their bytes. `commit` returns the new total. */
function committedVersions(dataShards = 1) {
  const versions = new Map<string, ReturnType<KeyBlocksLookup>>();
  const stored = new PartitionSizeTracker((key) => versions.get(key) ?? [], dataShards);
  const commit = (key: string, blocks: ReturnType<KeyBlocksLookup>, nowMs = 0) => {
    versions.set(key, blocks);
    stored.onWrite(key, nowMs);
    return stored.total;
  };
  return { stored, commit };
}

const block = (id: string, partition: number, sizeBytes: number) => ({ id, partition, sizeBytes });

describe('PartitionSizeTracker', () => {
  it('counts each block of the newest version where it lies', () => {
    const { stored, commit } = committedVersions();
    commit('k', [block('a', 2, 100), block('b', 1, 50)]);
    expect([0, 1, 2].map((partition) => stored.bytes(partition))).toEqual([0, 50, 100]);
    stored.countTurnoverFrom(0);
    commit('k', [block('c', 1, 20)]);
    expect([0, 1, 2].map((partition) => stored.bytes(partition))).toEqual([0, 20, 0]);
    expect([stored.total, stored.turnover(1)]).toEqual([20, 50 + 20]);
  });

  it('counts a block once, for as long as a copy or a completed upload refers to it', () => {
    const { stored, commit } = committedVersions();
    const blocks = [block('a', 0, 100)];
    const totals = [commit('part', blocks), commit('whole', blocks), commit('part', []), commit('whole', [])];
    expect([totals, stored.bytes(0)]).toEqual([[100, 100, 100, 0], 0]);
  });

  it('counts one shard under an erasure code', () => {
    expect(committedVersions(4).commit('k', [block('a', 0, 100)])).toBe(25);
  });
});
