import { describe, expect, it } from 'vitest';
import { sumOf } from '../../../base/collections.ts';
import { RandomChoices } from '../../../simulator/kernel/random-choices.ts';
import { GB, smallCluster } from '../testdata/made-up.ts';
import { ReplicaSizes } from './replica-sizes.ts';
import { type InitialClusterState, initialState } from './start.ts';

const disk = { capacity: 100 * GB };
const SIX = { zones: ['a'], data: { count: 6, disk }, partitions: 64 };

function ownedBytes({ owners, sizes }: InitialClusterState, id: string): number {
  return sumOf([...owners.entries()], ([partition, ids]) => (ids.includes(id) ? (sizes.all[partition] ?? 0) : 0));
}

describe('the sizes of partitions', () => {
  it('repeat over the partitions, and share the stored bytes', () => {
    const { sizes } = initialState(smallCluster({ partitions: 8, stored: 72 * GB, partitionSizes: [1, 1, 1, 9] }), 1);
    expect(sizes.all.map((bytes) => bytes / GB)).toEqual([1, 1, 1, 9, 1, 1, 1, 9]);
    expect(sizes).toMatchObject({ meanBytes: 3 * GB, largest: { partition: 3, bytes: 9 * GB }, areEqual: false });
  });

  it('have a typical one that empty partitions do not change', () => {
    expect(new ReplicaSizes(GB, [1, 1, 0, 0]).typicalBytes / GB).toBeCloseTo(2);
    expect(new ReplicaSizes(GB, [7, 7])).toMatchObject({ all: [GB, GB], typicalBytes: GB, areEqual: true });
  });

  it('are drawn from a distribution anew for each seed', () => {
    const partitionSizes = { kind: 'lognormal', medianBytes: GB, sigma: 1 } as const;
    const drawn = (seed: number) =>
      initialState(smallCluster({ ...SIX, partitions: 1_024, stored: 90 * GB, partitionSizes }), seed).sizes.all;
    const sorted = drawn(1).toSorted((a, b) => a - b);
    // A sixth of a normal distribution lies more than one standard deviation above its median.
    expect(Math.log((sorted[861] ?? 0) / (sorted[512] ?? 0))).toBeCloseTo(1, 0.5);
    expect(sumOf(sorted, (bytes) => 3 * bytes) / GB).toBeCloseTo(90);
    expect(drawn(2)).not.toEqual(drawn(1));
  });

  it('are those of a listing only while it has one for each partition, and the scenario gives none', () => {
    const listing = { system: '', cautions: [], shards: { sizes: [5, 3, 0, 0], largest: 'logs/0' } };
    const sizesOf = (more: object) => initialState(smallCluster({ partitions: 4, ...more }), 1, { listing }).sizes;
    expect(sizesOf({}).all).toEqual([5 * GB, 3 * GB, 1, 1]);
    expect([sizesOf({ partitions: 8 }).areEqual, sizesOf({ partitionSizes: [1] }).areEqual]).toEqual([true, true]);
  });
});

describe('a start with unequal partitions', () => {
  it.each([1, 2, 3, 4, 5, 6])('is levelled by bytes, and keeps the copies apart (seed %d)', (seed) => {
    const random = new RandomChoices(seed, 'sizes');
    const partitionSizes = Array.from({ length: 64 }, () => random.logUniform(1, 60));
    const cluster = smallCluster({ ...SIX, zones: ['a', 'b', 'c'], stored: 500 * GB, partitionSizes });
    const start = initialState(cluster, seed);
    expect(start.levelled?.fill).toBeGreaterThan(0.85);
    expect(Math.max(...start.usedBytes.values())).toBeLessThanOrEqual(85 * GB);
    for (const [id, bytes] of start.usedBytes) expect(bytes).toBe(ownedBytes(start, id));
    const zoneOf = (id: string) => start.disks.find((each) => each.id === id)?.zone;
    for (const ids of start.owners) expect(new Set(ids.map(zoneOf)).size).toBe(3);
  });

  it('puts a large partition on the only disks that hold it', () => {
    const large = { weight: 1, disk: { capacity: 400 * GB } };
    const data = { count: 6, disk, overrides: { 'data-1': large, 'data-3': large, 'data-5': large } };
    const partitionSizes = [...Array(15).fill(1), 30];
    const { owners } = initialState(
      smallCluster({ ...SIX, data, partitions: 16, stored: 900 * GB, partitionSizes }),
      1,
    );
    expect(owners[15]?.toSorted()).toEqual(['data-1', 'data-3', 'data-5']);
  });

  it('names the partition that fits on no disk', () => {
    const cluster = smallCluster({ ...SIX, partitions: 4, stored: 360 * GB, partitionSizes: [1, 1, 57, 1] });
    expect(() => initialState(cluster, 1)).toThrow('cluster.partitionSizes: partition 2 has replicas of 114 GB');
  });

  it('gives imported disks their listed bytes, and leaves empty partitions where the placement has them', () => {
    const listed = [80, 20, 50, 50, 35, 65];
    const overrides = listed.map((used, i) => [`data-${i + 1}`, { name: `d${i}`, disk: { ...disk, used: used * GB } }]);
    const cluster = smallCluster({
      ...SIX,
      stored: 'imported',
      data: { count: 6, overrides: Object.fromEntries(overrides) },
    });
    const sizes = Array.from({ length: 64 }, (_, at) => Math.max(0, 40 - at));
    const start = initialState(cluster, 1, { listing: { system: '', cautions: [], shards: { sizes, largest: '' } } });
    expect(start.unmatched).toEqual([]);
    for (const [i, used] of listed.entries()) expect(ownedBytes(start, `data-${i + 1}`) / GB).toBeCloseTo(used, 0);
    const placed = initialState(smallCluster({ ...SIX, stored: 300 * GB, start: 'placed' }), 1);
    expect(start.owners.slice(40)).toEqual(placed.owners.slice(40));
  });
});
