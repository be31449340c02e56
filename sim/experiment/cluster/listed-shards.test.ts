import { expect, it } from 'vitest';
import { dumpsOf, folderWith, SMALL } from '../../studies/what-if/testdata/clusters.ts';
import { readCluster, readShardSizes } from '../../topology/read.ts';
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

it('counts a placement group of Ceph with all its copies or shards', async () => {
  const pg_stats = ['1.a', '2.0'].map((pgid) => ({ pgid, stat_sum: { num_bytes: 100 } }));
  const folder = folderWith({ ...dumpsOf(SMALL), pgs: { pg_stats } });
  // The first pool keeps three copies, and the second has the code 2+2.
  expect(await readShardSizes(folder, await readCluster(folder))).toEqual([
    { name: '1.a', bytes: 300 },
    { name: '2.0', bytes: 200 },
  ]);
});
