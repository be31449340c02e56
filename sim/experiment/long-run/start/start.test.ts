import { describe, expect, it } from 'vitest';
import { rackName } from '../../../base/names.ts';
import { ASSUMED_ROOM } from '../../../topology/rules.ts';
import { storedBytesOf } from '../../cluster/stored-bytes.ts';
import { GB, MB, partial, smallCluster, smallVariant } from '../testdata/made-up.ts';
import { disksOf, keepsFailureDomainSpread, nodeRenamer } from './disks.ts';
import { LayoutFill } from './room.ts';
import { diskBackfillRateOf, metadataSettingsOf, readOnlyFillOf } from './settings.ts';
import { initialState, MisfitError, replicaBytesOf } from './start.ts';

const disk = { capacity: 100 * GB };
/** Any three disks may hold a partition. */
const ONE_ZONE = { zones: ['a'] };
const inGb = (bytes: Iterable<number>) => Array.from(bytes, (each) => each / GB);

/** Imported disks, each with so many used GB, of which 1 GB is not the store's. */
function imported(...usedGb: number[]) {
  const overrides = usedGb.map((used, i) => [
    `data-${i + 1}`,
    { name: `osd.${i}`, otherBytes: GB, disk: { ...disk, used: used * GB } },
  ]);
  return smallCluster({
    ...ONE_ZONE,
    stored: 'imported',
    data: { count: usedGb.length, overrides: Object.fromEntries(overrides) },
  });
}

describe('the stored bytes', () => {
  it('are a size, a share of the disks in service, or what the imported disks hold', () => {
    const share = smallCluster({ stored: '30%', data: { count: 4, standby: 2, disk } });
    expect(inGb([smallCluster(), share, imported(9, 9, 5, 5)].map(storedBytesOf))).toEqual([24, 120, 24]);
  });

  it('must fit beside other data', () => {
    const beside = (stored: number) =>
      replicaBytesOf(smallCluster({ stored, data: { count: 4, disk: { ...disk, used: 40 * GB } } }));
    expect(beside(240 * GB)).toBe(10 * GB);
    expect(() => beside(240 * GB + 1)).toThrow(/beside .* of other data/);
    expect(() => replicaBytesOf(smallCluster({ stored: 401 * GB }))).toThrow(/^(?!.*beside)cluster\.stored/);
  });

  it('must come in replicas that fit the smallest disk', () => {
    const smallest = (capacity: number) =>
      replicaBytesOf(smallCluster({ data: { count: 4, disk, overrides: { 'data-2': { disk: { capacity } } } } }));
    expect(smallest(GB)).toBe(GB);
    expect(() => smallest(GB - 1)).toThrow(/cluster\.partitions.*data-2/);
  });
});

describe('the first layout', () => {
  it('gives each imported disk its listed fill', () => {
    const { owners, usedBytes, unmatched } = initialState(imported(9, 9, 5, 5), 1);
    const held = [...usedBytes.keys()].map((id) => owners.filter((ids) => ids.includes(id)).length);
    expect([held, inGb(usedBytes.values()), unmatched]).toEqual([[8, 8, 4, 4], [9, 9, 5, 5], []]);
  });

  it('names a disk that lists more than one replica of each partition', () => {
    const { usedBytes, unmatched } = initialState(imported(13, 5, 5, 5), 1);
    expect(unmatched.map(({ name }) => name)).toContain('osd.0');
    expect(usedBytes.get('data-1')).toBe(9 * GB);
  });

  it('keeps a disk with other data below near-full', () => {
    const overrides = { 'data-1': { disk: { ...disk, used: 80 * GB } } };
    const settings = { metadata: { capacity: { nearFull: 0.825 } } };
    const { usedBytes, reassigned } = initialState(smallCluster({ data: { count: 4, disk, overrides }, settings }), 1);
    expect(usedBytes.get('data-1')).toBe(82 * GB);
    expect(reassigned).toBeGreaterThan(0);
  });

  it('fills all disks alike if the mean is above near-full', () => {
    const cluster = smallCluster({ ...ONE_ZONE, data: { count: 4, disk: { capacity: 64 * GB, used: 56 * GB } } });
    expect(inGb(initialState(cluster, 1).usedBytes.values())).toEqual([62, 62, 62, 62]);
  });

  it('refuses disks that cannot keep the copies apart, unless a listing says that they are crowded', () => {
    const cluster = smallCluster({ data: { count: 3, disk, overrides: { 'data-1': { disk: { capacity: 7 * GB } } } } });
    expect(() => initialState(cluster, 1)).toThrow(MisfitError);
    const { assumedRoom, disks } = initialState(cluster, 1, {
      listing: { system: 'Ceph', cautions: [], isCrowded: true },
    });
    expect([assumedRoom, disks[0]?.spec.capacityBytes]).toEqual(['crowded', ASSUMED_ROOM * 7 * GB]);
  });

  it('levels a variant whose data does not fit, and lets an imported cluster start above its store’s limit', () => {
    const cluster = (stored: number) =>
      smallCluster({ ...ONE_ZONE, data: { count: 6, disk }, partitions: 32, stored: stored * GB });
    const fullest = (...start: Parameters<typeof initialState>) =>
      Math.max(...inGb(initialState(...start).usedBytes.values()));
    expect(fullest(cluster(720), 1, { mayOverfill: true })).toBe(120);
    expect(() => fullest(cluster(588), 1)).toThrow('the disks would be 98 % full');
    expect(fullest(cluster(588), 1, { listing: { system: 'Elasticsearch', cautions: [] } })).toBe(98);
  });

  it('names a rack with its zone if there are several', () => {
    const disks = disksOf(smallCluster({ zones: ['a', 'b'], racksPerZone: 2, data: { count: 4, disk } }));
    const oneZone = disks.filter(({ zone }) => zone === 'a');
    const above = (all: typeof disks) => new LayoutFill(all, [disks.slice(0, 1)], [95 * GB]).domainAbove(0.9);
    expect([above(disks), above(oneZone)]).toEqual(['rack a/r1', 'rack r1']);
  });

  it('lets disks of assumed size report 4 PB', () => {
    const { assumedRoom, disks, usableShares } = initialState(
      smallCluster({ data: { count: 4 }, stored: 40_000 * GB }),
      1,
    );
    expect(assumedRoom).toBe('unwritten');
    expect(usableShares?.get('data-1')).toBe(4e15 / (disks[0]?.spec.capacityBytes ?? 0));
  });
});

describe('the disks', () => {
  it('have the user’s names', () => {
    expect(nodeRenamer(disksOf(imported(9, 9, 5, 5)))('data-1 to data-12')).toBe('osd.0 to data-12');
    const racks = [
      { zone: 'a', rack: 'r' },
      { zone: 'all', rack: 'r' },
      { zone: 'a', rack: 'a' },
    ];
    expect(racks.map(rackName)).toEqual(['a/r', 'r', 'a']);
  });

  it('hand over a replica only if the copies stay as far apart', () => {
    const place = ([zone = '', rack = '', host = '']: string) => ({ zone, rack, host });
    const from = place('a1x');
    const owners = [from, place('a2y'), place('b1z')];
    const receivers = ['c1w', 'a1w', 'a2w', 'b2w'].map(place);
    expect(receivers.map((to) => keepsFailureDomainSpread(owners, from, to))).toEqual([true, true, false, true]);
  });

  it('share their backfill rate among their transfers', () => {
    expect([smallCluster(), smallCluster({ backfillRate: 40 * MB })].map(diskBackfillRateOf)).toEqual([
      undefined,
      40 * MB,
    ]);
  });

  it('refuse writes at the lower of two limits, of which an imported store has only the node’s', () => {
    const { scenario } = smallVariant({ cluster: { settings: { dataNode: { readOnlyRatio: 0.999 } } } });
    expect(readOnlyFillOf(scenario)).toBe(metadataSettingsOf(scenario.cluster).capacity.readOnly);
    expect(readOnlyFillOf(partial({ ...scenario, listing: {} }))).toBe(0.999);
  });
});
