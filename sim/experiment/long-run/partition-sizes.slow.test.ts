import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sumOf } from '../../base/collections.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { longRun, playScenario, TB, trialOf, withScenarioFile } from './testdata/runs.ts';

/** Long runs whose partitions differ in size. */

const GB = 1e9;

function scenarioWith(cluster: object, more: object = {}) {
  const data = { count: 4, disk: { kind: 'ssd', capacity: '4TB' } };
  return {
    duration: '1h',
    cluster: { zones: 1, data, stored: '7200GB', partitions: 8, partitionSizes: [1, 1, 1, 9], ...cluster },
    traffic: { rate: 1, sizes: '8MiB' },
    ...more,
  };
}

const play = (scenario: object) => withScenarioFile(scenario, (file) => longRun(file));
const DRAIN = { faults: [{ kind: 'drain', target: 'data-1', at: '1min' }] };

describe('unequal partitions', () => {
  it('move with their own bytes, which are also the least that a drain must move', async () => {
    const { run, bytesMoved, bytesMovedOverLeast } = await play(scenarioWith({}, DRAIN));
    const held = run.start.owners.flatMap((ids, at) => (ids.includes('data-1') ? (at % 4 === 3 ? 900 : 100) : []));
    expect(bytesMoved.value).toBe(GB * sumOf(held, (gb) => gb));
    expect(bytesMovedOverLeast.value).toBeCloseTo(1, 3);
  });

  it('leave the bytes of a large one undone if only small ones have room', async () => {
    const data = { count: 3, disk: { kind: 'ssd', capacity: '1TB' } };
    const cluster = { data, replication: 1, partitions: 4, partitionSizes: [1, 1, 7, 7], stored: '1600GB' };
    const { owners } = (await play(scenarioWith(cluster))).run.start;
    const [target = ''] = owners[3] ?? [];
    const { obstacle, leftBytes } = await play(
      scenarioWith(cluster, { faults: [{ kind: 'drain', target: [target, 'data-2'], at: '1min' }] }),
    );
    expect(obstacle?.kind).toBe('space');
    expect(leftBytes).toBeGreaterThanOrEqual(700 * GB);
  });

  it('grow alike by inserts, and shrink by their size through deletes', async () => {
    const sizesAfter = async (mix: object) => {
      const traffic = { rate: 2, sizes: '8MB', mix, keys: { count: 300_000 } };
      const { run, addedBytes = 0 } = await play(scenarioWith({}, { duration: '6h', traffic }));
      const [small = 0, , , large = 0] = run.cluster.replicaBytes;
      expect((2 * 3 * (3 * small + large)) / (7.2 * TB + addedBytes)).toBeCloseTo(1, 3);
      return { small: small / GB, large: large / GB };
    };
    const grown = await sizesAfter({ insert: 1 });
    expect([grown.small, grown.large].map(Math.round)).toEqual([143, 943]);
    const shrunk = await sizesAfter({ delete: 1 });
    expect(shrunk.small).toBeLessThan(100);
    expect(shrunk.large / shrunk.small).toBeCloseTo(9);
  });

  it('lose nothing with an empty one', async () => {
    const sized = {
      replication: 1,
      partitions: 4,
      stored: '300GB',
      placement: 'directory',
      partitionSizes: ['100GB', '100GB', '100GB', 0],
    };
    const { owners } = (await play(scenarioWith(sized))).run.start;
    const lostWith = async (partition: number) => {
      const faults = [{ kind: 'wipe-disk', target: owners[partition], at: '1min', duration: '1min' }];
      return (await play(scenarioWith(sized, { faults }))).lostPartitions.value;
    };
    expect([await lostWith(0), await lostWith(3)]).toEqual([1, 0]);
  });

  it('miss as many overwrites as equal ones, although some are nearly empty', async () => {
    const cluster = { data: { count: 3 }, stored: '24GB', replaceAfterMs: '1h' };
    const traffic = { rate: 2, sizes: '1MB', mix: { put: 1 }, keys: { count: 8_000 } };
    const faults = [{ kind: 'crash', target: 'data-1', at: '1min', duration: '10min' }];
    const movedWith = async (partitionSizes: number[]) =>
      (await play(scenarioWith({ ...cluster, partitionSizes }, { traffic, faults }))).bytesMoved.value ?? 0;
    const equal = await movedWith([1]);
    expect(equal).toBeGreaterThan(0.2 * GB);
    expect((await movedWith([1, 1, 1, 1e6])) / equal).toBeCloseTo(1, 1);
  });

  it('start unlevelled on disks of assumed size, however large one is', async () => {
    const cluster = { data: { count: 30 }, replication: 1, stored: '40TB', partitionSizes: [1, 1, 1, 1, 1, 1, 1, 900] };
    const { start } = (await play(scenarioWith(cluster))).run;
    expect([start.assumedRoom, start.levelled]).toEqual(['unwritten', undefined]);
  });

  it('name the one that forces an imbalance, which is then the best possible', async () => {
    const cluster = { replication: 1, partitions: 4, stored: '1200GB', rebalancer: 'watermarks' };
    const { figures, notices } = await playScenario(scenarioWith(cluster));
    expect(figures['ownedPeakToMean']).toMatchObject({ value: 3, bestPossible: 3 });
    const facts = { partition: 3, bytes: 900 * GB, shareBytes: 300 * GB, imbalance: 3, shard: null };
    expect(notices).toContainEqual(expect.objectContaining({ kind: 'large-partition', severity: 'decisive', facts }));
  });

  it.each([
    [{ stored: 'none' }, /only a long run has it.*traffic\.keys and traffic\.sizes/],
    [{ partitions: 2 }, /found 4 sizes; accepted: at most one for each of the 2 partitions/],
    [{ partitionSizes: [1, -1] }, /partitionSizes: found \[1,-1\]; accepted: relative sizes/],
  ])('are refused with %o', async (cluster, message) => {
    await expect(withScenarioFile(scenarioWith(cluster), (file) => trialOf(file))).rejects.toThrow(message);
  });
});

describe('a listing with _cat/shards in its folder', () => {
  const SHARDS = [
    ['big', 60, 'n1', 'n2'],
    ['a', 20, 'n3', 'n1'],
    ['b', 10, 'n3', 'n2'],
    ['c', 10, 'n3', 'n4'],
  ] as const;

  function scenarioOf(cluster: object = {}, shards: readonly (typeof SHARDS)[number][] = SHARDS) {
    const folder = folderForTest();
    const nodes = ['n1', 'n2', 'n3', 'n4'].map((node) => {
      const own = SHARDS.filter(([, , ...on]) => on.some((each) => each === node));
      const gb = own.reduce((sum, [, size]) => sum + size, 0);
      return `${own.length} ${gb}gb ${gb}gb ${200 - gb}gb 200gb ${gb / 2} ${node} 192.0.2.1 ${node}`;
    });
    const header = 'shards disk.indices disk.used disk.avail disk.total disk.percent host ip node';
    const rows = shards.flatMap(([index, gb, ...on]) =>
      on.map((node, at) => `${index} 0 ${'pr'[at]} STARTED 1 ${gb}gb 192.0.2.1 ${node}`),
    );
    writeFileSync(join(folder, 'listing.txt'), [header, ...nodes].join('\n'));
    writeFileSync(join(folder, 'shards.txt'), rows.join('\n'));
    return {
      duration: '1h',
      cluster: { import: join(folder, 'listing.txt'), stored: 'imported', ...cluster },
      traffic: { rate: 1 },
    };
  }
  const sizesIn = async (scenario: object) => (await play(scenario)).run.start.sizes;

  it('gives a long run the sizes of its shards, and names the largest', async () => {
    const { all } = await sizesIn(scenarioOf());
    expect(all.map((bytes) => Math.round(bytes / 2 ** 30))).toEqual([60, 20, 10, 10]);
    const { notices = [], longRun } = await playScenario(scenarioOf());
    expect(notices.find(({ kind }) => kind === 'large-partition')?.facts).toMatchObject({ shard: 'big/0' });
    expect(longRun?.assumed.unmatched).toEqual([]);
  });

  it('has equal partitions if the user chooses their number, or the table is of other shards', async () => {
    expect((await sizesIn(scenarioOf({ partitions: 64 }))).areEqual).toBe(true);
    expect((await sizesIn(scenarioOf({}, SHARDS.slice(0, 1)))).areEqual).toBe(true);
  });

  it('leaves an ordinary run as it is', async () => {
    const { variant } = await withScenarioFile(scenarioOf({ stored: 'none' }), (file) => trialOf(file));
    expect(variant.scenario.listing?.shards).toBeUndefined();
  });
});
