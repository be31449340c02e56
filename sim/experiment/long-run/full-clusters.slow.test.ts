import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../record/schema.ts';
import { longRun, playScenario, withScenarioFile } from './testdata/runs.ts';

const TRAFFIC = { rate: 1, keys: { count: 1000 } };
const join = (hosts: number, at = '1h') => [{ kind: 'add-nodes', hosts, at }];
const hosts = (count: number, disksPerHost = 1, capacity = '4TB') => ({
  hosts: count,
  disksPerHost,
  disk: { kind: 'hdd', capacity },
});
const scenario = (cluster: object, more: object = {}) => ({
  duration: '1d',
  cluster: { partitions: 128, backfillRate: '80MB/s', ...cluster },
  traffic: TRAFFIC,
  ...more,
});
const flows = (cluster: object, more?: object) => withScenarioFile(scenario(cluster, more), (file) => longRun(file));
const fullestAtStart = ({ disks }: Awaited<ReturnType<typeof flows>>) =>
  Math.max(...disks.map(({ before }) => before ?? 0));

describe('the start of a full cluster', () => {
  const FULL = { data: hosts(7, 2), stored: '83%' };

  it('is levelled, and keeps the fill that the hash alone gives', async () => {
    const full = await flows(FULL);
    const empty = await flows({ ...FULL, stored: '20%' });
    expect(empty.run.start.levelled).toBeUndefined();
    expect(fullestAtStart(full)).toBeLessThanOrEqual(0.85);
    expect(full.run.start.levelled).toEqual({
      fill: expect.closeTo((fullestAtStart(empty) * 83) / 20, 3),
      to: fullestAtStart(full),
      replicas: full.assumed.reassigned,
    });
  });

  it('is left to the rebalancer first', async () => {
    const rebalancer = { name: 'greedy-exceptions', options: { maxDeviation: 1 } };
    const { run } = await flows({ ...FULL, stored: '78%', rebalancer, start: 'settled' });
    expect(run.start.levelled).toBeUndefined();
    expect(run.start.reassigned).toBeGreaterThan(0);
  });

  it('stays as placed if that is written, or is refused', async () => {
    const placed = await flows({ ...FULL, stored: '70%', start: 'placed' });
    expect(fullestAtStart(placed)).toBeGreaterThan(0.9);
    await expect(flows({ ...FULL, stored: '75%', start: 'placed' })).rejects.toThrow(
      /cluster.start: found placed, with which data-\d+ would be 98\.\d % full, above .*capacity.repair, 97 %/,
    );
  });

  it('is as even as a small rack allows, and is refused only if that rack has no room', async () => {
    // The rack with two of the eight hosts holds a third of the data.
    const uneven = (stored: string) => flows({ racksPerZone: 3, data: hosts(8, 2), stored });
    expect(fullestAtStart(await uneven('71%'))).toBeCloseTo((0.71 * 8) / 6, 2);
    await expect(uneven('74%')).rejects.toThrow(/to keep 3 replicas apart, rack r3 must take too much/);
    await expect(flows({ ...FULL, stored: '98%' })).rejects.toThrow('the disks would be 98 % full');
  });

  it.each([
    ['not-judged', { fullestDisk: '90%' }, undefined],
    ['met', { fullestDisk: '90%' }, 'levelled'],
    ['missed', { fullestDisk: '50%' }, undefined],
    ['not-judged', { nearlyFullDisks: 0 }, undefined],
    ['not-judged', { ownedPeakToMean: 1.25 }, undefined],
    ['met', { ownedPeakToMean: 2 }, undefined],
  ])('leaves an objective %s: %j, with the start %s', { tags: 'full' }, async (verdict, slo, start) => {
    const record = await playScenario(scenario({ ...FULL, start }, { faults: join(2), slo }));
    expect(record.scenario.slo.map((each) => judgeRun(record, each))).toEqual([verdict]);
    expect(record.scenario.setup?.defaults.levelled?.fill).toBeCloseTo(1.09, 2);
    expect((record.notices ?? []).some(({ kind }) => kind === 'not-played')).toBe(verdict === 'not-judged');
  });

  it('leaves other objectives judged', async () => {
    const slo = { fullestDisk: '90%', refusedMoves: { max: 1e6 } };
    const record = await playScenario(scenario(FULL, { faults: join(2), slo }));
    expect(record.scenario.slo.map((each) => judgeRun(record, each))).toEqual(['not-judged', 'met']);
  });
});

describe('a cluster that grows faster than its data moves', () => {
  const growing = (capacity: string, cluster: object, rate: number, sizes: string, duration: string) =>
    flows(
      { data: { hosts: 3, disk: { kind: 'ssd', capacity } }, partitions: 64, ...cluster },
      { duration, traffic: { ...TRAFFIC, rate, sizes, mix: { insert: 1 } }, faults: join(6, '10min') },
    );

  it('goes on moving while new disks have room', async () => {
    const { obstacle } = await growing('1TB', { stored: '78%', backfillRate: '2MB/s' }, 4, '1MiB', '12h');
    // The inserts go on for as long as the moves do, and in the end they fill all disks.
    expect(obstacle).toMatchObject({ kind: 'space', neededFill: expect.closeTo(0.95, 1) });
  });

  it('does not take catching up for an oscillation', { tags: 'full' }, async () => {
    const cluster = { stored: '75%', partitions: 256, backfillRate: '500kB/s' };
    expect((await growing('1TB', cluster, 20, '256KiB', '2d')).obstacle?.kind).not.toBe('endless');
  });

  it('does not end while a planning round would begin a move', async () => {
    const groups = { old: hosts(7), big: hosts(2, 1, '6TB') };
    const { run, obstacle } = await flows(
      { racksPerZone: 5, data: { groups }, partitions: 256, stored: '82%', backfillRate: '3MB/s' },
      {
        duration: '4d',
        traffic: { ...TRAFFIC, rate: 2, sizes: 632_716, mix: { get: 1, insert: 1 } },
        faults: [{ kind: 'drain', target: 'old-1', at: '1h' }],
      },
    );
    expect(obstacle?.kind).toBe('space');
    expect(run.metadata.planner.planNow().moves.filter(({ held }) => held === '')).toEqual([]);
  });

  it('fills no disk beyond the limit of repairs', async () => {
    const { peakDiskFill } = await growing('2TB', { stored: '76%', backfillRate: '1MB/s' }, 5, '2MiB', '2d');
    expect(peakDiskFill.value).toBeGreaterThanOrEqual(0.95);
    expect(peakDiskFill.value).toBeLessThanOrEqual(0.97);
  });
});

describe('a rebalancer that plans ten moves at once', () => {
  const UPMAP = { data: hosts(6, 4), stored: '60%', partitions: 512, backfillRate: '50MB/s' };
  const upmap = (maxChanges: number) => ({ name: 'greedy-exceptions', options: { maxChanges } });

  it('is as fast as if it planned each second', { tags: 'full' }, async () => {
    const timeWith = async (metadata: object) =>
      (await flows({ ...UPMAP, rebalancer: upmap(10), settings: { metadata } }, { faults: join(4) })).timeToBalanceMs;
    const ratio = Number((await timeWith({})).value) / Number((await timeWith({ replanEveryMs: 1000 })).value);
    expect(ratio).toBeLessThan(1.05);
  });

  it('is named as the limit, with the gain that larger plans really have', { tags: 'full' }, async () => {
    const play = (size: number) => playScenario(scenario({ ...UPMAP, rebalancer: upmap(size) }, { faults: join(4) }));
    const small = await play(10);
    const large = await play(100);
    const ratio = Number(large.figures['timeToBalanceMs']?.value) / Number(small.figures['timeToBalanceMs']?.value);
    expect(small.longRun?.largerPlans).toEqual({
      option: 'maxChanges',
      value: 100,
      gain: expect.closeTo(1 - ratio, 1),
    });
    expect([small, large].map(({ moveTime }) => moveTime?.copying[0]?.by)).toEqual(['batch', 'backfillRate']);
    expect(large.longRun?.largerPlans).toBeUndefined();
  });
});

it.each([
  ['could not turn the answer', {}, undefined],
  ['would change what an objective is about', { slo: { fullestDisk: '85%' } }, 864e9],
  ['would slow the moves', { duration: '2d', faults: join(1) }, 2 * 864e9],
  ['would fill the disks', { duration: '20d' }, 20 * 864e9],
])(
  'says that puts only overwrite, unless inserts could not matter: they %s',
  { tags: 'full' },
  async (_, more, bytes) => {
    const traffic = { ...TRAFFIC, rate: 10, sizes: '1MB', mix: { put: 1 } };
    const record = await playScenario(scenario({ data: hosts(9, 1, '8TB'), stored: '50%' }, { traffic, ...more }));
    expect(record.scenario.setup?.defaults.overwrittenBytes).toBe(bytes);
  },
);
