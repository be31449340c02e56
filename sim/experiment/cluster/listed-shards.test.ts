import { expect, it } from 'vitest';
import { partitionsOfShards, variesPartitions } from './listed-shards.ts';

const shardsOf = (...sizes: number[]) => sizes.map((bytes, at) => ({ name: `logs/${at}`, bytes }));

it('gives each shard a partition, the largest first, and leaves the rest empty', () => {
  expect(partitionsOfShards(shardsOf(2, 9, 3), 2)).toEqual({ sizes: [9, 3, 2, 0], largest: 'logs/1' });
  expect(partitionsOfShards(shardsOf(2, 9, 3), 256)?.sizes).toHaveLength(4);
});

it('does not double the partitions for the last percent of the bytes', () => {
  expect(partitionsOfShards(shardsOf(50, 49, 1), 1)?.sizes).toEqual([50, 49]);
  expect(partitionsOfShards(shardsOf(50, 49, 1), 4)?.sizes).toEqual([50, 49, 1, 0]);
});

it('has no sizes for a listing without any, or with more shards than a run has partitions', () => {
  expect([partitionsOfShards([], 4), partitionsOfShards(shardsOf(0, 0), 4)]).toEqual([undefined, undefined]);
  expect(partitionsOfShards(shardsOf(...Array(70_000).fill(1)), 4)).toBeUndefined();
});

it('knows the variants and sweeps that set the number of partitions', () => {
  expect(variesPartitions({ variants: { more: { set: { 'cluster.partitions': 512 } } } })).toBe(true);
  expect(variesPartitions({ sweep: { 'cluster.partitions': [64, 128] } })).toBe(true);
  expect(variesPartitions({ cluster: { partitions: 64 }, variants: { other: { rebalancer: 'none' } } })).toBe(false);
});
