import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertiesOf } from '../../base/collections.ts';
import { judgeRun, type RunRecord } from '../../record/schema.ts';
import { HOUR_MS, longRun, playScenario, TB, withScenarioFile } from './testdata/runs.ts';

const KEYS = { count: 200, popularity: { kind: 'uniform' } };
const DAILY = { kind: 'diurnal', period: '24h', swing: 0.8 };
const drain = (target: string, at: string) => ({ kind: 'drain', target, at });
const slowDisk = (at: string, duration: string, factor: number) => ({
  kind: 'slow-disk',
  target: 'data-5',
  at,
  duration,
  factor,
});

function scenario({ cluster, data, traffic, ...rest }: Record<string, unknown>) {
  const disks = { count: 9, disk: { kind: 'hdd', capacity: 4 * TB }, ...propertiesOf(data) };
  return {
    duration: '24h',
    cluster: { data: disks, partitions: 64, stored: '40%', ...propertiesOf(cluster) },
    traffic: { rate: 20, sizes: '4MiB', keys: KEYS, ...propertiesOf(traffic) },
    ...rest,
  };
}

const play = (changes: Record<string, unknown>) => playScenario(scenario(changes));
const flows = (changes: Record<string, unknown>) => withScenarioFile(scenario(changes), (file) => longRun(file));
const hoursOf = (ms: number | null | undefined) => Number(ms) / HOUR_MS;
const verdicts = (run: RunRecord) => run.scenario.slo.map((slo) => judgeRun(run, slo));

describe('each episode', () => {
  it('has its own pace: ten slow minutes do not throttle a drain of hours', { tags: 'full' }, async () => {
    const alone = await flows({ faults: [drain('data-2', '1h')] });
    const { figures, longRun: run } = await play({
      traffic: { rate: 50 },
      faults: [drain('data-2', '1h'), slowDisk('90m', '10m', 8)],
    });
    expect(run?.throttled).toBeDefined();
    expect(hoursOf(figures['timeToDrainMs']?.value) - hoursOf(alone.timeToDrainMs.value)).toBeLessThan(0.75);
  });

  it('is limited by the one disk that takes in a repair, and names the disks that it reads', async () => {
    const faults = [{ kind: 'wipe-disk', target: 'data-3', at: '1h', duration: '20s' } as const];
    const { moveSteps: [step] = [], longRun: run } = await play({ faults });
    expect([step?.limit?.where, run?.bounds[0]?.where]).toEqual(['data-3', 'data-3']);
    expect(step?.sources.length).toBeGreaterThan(1);
    expect(step?.sources.map(({ from }) => from)).not.toContain('data-3');
  });

  it('has its own time and bytes', async () => {
    const { figures, longRun: run } = await play({ faults: [drain('data-2', '1h'), drain('data-4', '7d')] });
    const incidents = run?.incidents ?? [];
    expect(incidents.map(({ atMs, tookMs }) => [hoursOf(atMs), hoursOf(tookMs) < 4])).toEqual([
      [1, true],
      [168, true],
    ]);
    const moved = incidents.reduce((sum, { movedBytes }) => sum + movedBytes, 0);
    expect(moved / Number(figures['bytesMoved']?.value)).toBeCloseTo(1, 6);
    const tookMs = incidents.reduce((sum, incident) => sum + Number(incident.tookMs), 0);
    expect(hoursOf(figures['timeToBalanceMs']?.value)).toBeCloseTo(hoursOf(tookMs), 3);
  });

  it.each([
    ['a disk that stays slow', [{ kind: 'slow-disk', target: 'data-9', at: '1h', factor: 1.5 }, drain('data-1', '2d')]],
    ['a node that returns after days', [{ kind: 'crash', target: 'data-9', at: '1h', duration: '5d' }]],
  ])('is not prolonged by %s', async (_name, faults) => {
    const { longRun: run } = await play({ traffic: { rate: 2 }, faults: [...faults, drain('data-2', '9d')] });
    expect(run?.incidents).toHaveLength(faults.length + 1);
    expect(Math.max(...(run?.incidents ?? []).map(({ tookMs = 0 }) => hoursOf(tookMs)))).toBeLessThan(6);
  });

  it('is unfinished only if its own moves got stuck', async () => {
    const faults = [drain('data-1', '1h'), { kind: 'pause-moves', at: '2d' }, drain('data-2', '3d')];
    const { longRun: run } = await play({ traffic: { rate: 2 }, faults });
    expect(run?.incidents?.map(({ isUnfinished }) => isUnfinished)).toEqual([undefined, undefined, true]);
  });

  it('does not show the latency of a harder one that stands in for it', async () => {
    const factors = [...Array.from({ length: 12 }, (_, i) => Math.round(4 * 1.3 ** i)), 1.2];
    const faults = factors.map((factor, i) => slowDisk(`${i + 1}h`, '10m', factor));
    const { longRun: run } = await play({ traffic: { rate: 3, sizes: '64KiB' }, faults });
    expect(run?.incidents?.map(({ latencies }) => 'getP99Ms' in latencies)).toEqual(factors.map((each) => each > 2));
  });

  it('gets no window if it is briefer than the shortest', async () => {
    const faults = [slowDisk('1h', '3s', 50), slowDisk('2h', '5s', 5)];
    const { longRun: run } = await play({ traffic: { rate: 3 }, faults });
    expect(run?.incidents?.map(({ latencies }) => 'getP99Ms' in latencies)).toEqual([false, true]);
  });

  it('has its own window, which is lengthened if a night’s traffic is too thin for p99.9', async () => {
    const faults = [slowDisk('1h', '3h', 10)];
    const record = await play({ traffic: { rate: 30, phases: [DAILY] }, faults, slo: { getP999Ms: 200 } });
    expect(verdicts(record)).toEqual(['missed']);
  });

  it('counts for the load too', async () => {
    const traffic = { phases: [{ kind: 'hot-key', at: '6h', share: 0.95 }] };
    const { figures } = await play({ traffic, faults: [drain('data-2', '1h')] });
    expect(figures['peakToMean']?.value).toBeGreaterThan(2.3);
  });

  it('reuses the window of an earlier one that is alike', async () => {
    const faults = Array.from({ length: 40 }, (_, i) => ({
      kind: 'crash',
      target: `data-${1 + (i % 9)}`,
      at: `${30 * (i + 1)}m`,
      duration: '2m',
    }));
    const { longRun: run } = await play({ faults, cluster: { settings: { metadata: { replaceAfterMs: '1h' } } } });
    expect(run?.incidents?.filter(({ latencies }) => latencies['getP99Ms'])).toHaveLength(40);
    expect(run?.windows?.length).toBeLessThan(10);
  });
});

describe('figures cover the run:', () => {
  it('the time for which nodes are hot', async () => {
    // The three disks of the hot key are 87 % busy for six hours.
    const traffic = { rate: 100, phases: [{ kind: 'hot-key', at: '12h', duration: '6h', share: 0.9 }] };
    expect(Number((await play({ traffic })).figures['hotspotSeconds']?.value) / (3 * 6 * 3_600)).toBeCloseTo(1, 1);
  });

  it('the requests that fail', async () => {
    const faults = [{ kind: 'crash', target: 'role:data', at: '1h', duration: '6h' }];
    const { figures } = await play({ faults, cluster: { settings: { metadata: { replaceAfterMs: '1d' } } } });
    expect(Number(figures['failed']?.value) / (20 * 6 * 3_600)).toBeCloseTo(1, 2);
  });

  it('the requests that fail until the latency limit acts', { tags: 'full' }, async () => {
    const { figures } = await play({
      data: { count: 18 },
      cluster: { partitions: 128, racksPerZone: 2, network: { rackUplinkPerS: 60e6 } },
      traffic: { rate: 70, sizes: '64KiB' },
      faults: [{ kind: 'crash', target: ['data-2', 'data-8'], at: '1h', mode: 'machine' }],
    });
    expect(figures['worstAvailability']?.value).toBeLessThan(1);
    expect(figures['availability']?.value).toBeGreaterThan(0.999);
  });
});

describe('an objective on the fullest disk', () => {
  const join = { kind: 'add-nodes', target: 'data-7', at: '24h' };
  const playFill = (stored: string, faults: object[]) =>
    play({
      duration: '3s',
      data: { count: 6, standby: 1 },
      cluster: { zones: 1, partitions: 512, stored, start: 'levelled' },
      faults,
      slo: { fullestDisk: 0.8 },
    });

  it('is missed if a disk rises above it and comes back', async () => {
    const record = await playFill('69%', [drain('data-2', '1h'), join]);
    expect(verdicts(record)).toEqual(['missed']);
    expect(record.figures['peakDiskFill']?.value).toBeGreaterThan(0.82);
    expect(record.longRun?.peak?.fill).toBe(record.figures['peakDiskFill']?.value);
    expect(record.longRun?.incidents?.map(({ fill }) => Number(fill?.after) > 0.8)).toEqual([true, false]);
  });

  it('is met by a cluster that merely starts above it', async () => {
    expect(verdicts(await playFill('81%', [join]))).toEqual(['met']);
  });
});

it('a rebalancer that follows two tenants’ days has no time of its moves', async () => {
  const tenant = (prefix: string, peak: string) => ({
    rate: 60,
    keys: { ...KEYS, count: 24, prefix },
    phases: [{ ...DAILY, peak, swing: 0.9 }],
  });
  const chasing = {
    duration: '8d',
    cluster: { zones: 1, rebalancer: 'weighted-move', replication: 1, partitions: 64, stored: '40%' },
    traffic: { loads: { east: tenant('east/', '6h'), west: tenant('west/', '18h') } },
  };
  const cluster = { ...chasing.cluster, data: { count: 6, disk: { capacity: 2 * TB } } };
  const run = await withScenarioFile({ ...chasing, cluster }, (file) => longRun(file));
  expect(run.restless?.moves).toBe(run.moves?.entries.length);
  expect(run.restless?.returns).toBeGreaterThan(Number(run.restless?.moves) / 2);
  expect((8 * Number(run.restless?.bytesPerDay)) / Number(run.bytesMoved.value)).toBeCloseTo(1, 1);
  expect(run.timeToBalanceMs.value).toBeNull();
});

describe('on drawn days and terabytes,', async () => {
  const event = (target: string, standby: string) =>
    fc.constantFrom<object>(
      { kind: 'drain', target },
      { kind: 'crash', target, mode: 'machine' },
      { kind: 'crash', target, duration: '20m' },
      { kind: 'add-nodes', target: standby },
      { kind: 'slow-disk', target, factor: 6, duration: '2h' },
    );
  const draws = fc.record({
    kind: fc.constantFrom('hdd', 'hdd', 'ssd'),
    rate: fc.constantFrom(10, 25),
    mix: fc.constantFrom({ get: 1 }, { get: 0.7, put: 0.3 }),
    phases: fc.constantFrom([], [DAILY]),
    transfers: fc.constantFrom({}, { clientP99LimitMs: 150, leastBytesPerSecond: 2e7 }),
    hour: fc.integer({ min: 1, max: 23 }),
    first: event('data-2', 'data-10'),
    later: event('data-6', 'data-11'),
  });

  for (const [i, draw] of (await fc.sample(fc.noBias(draws), { seed: 144, numRuns: 12 })).entries())
    it(`later events and calm days change nothing, and percentiles rise (${i})`, {
      tags: i === 0 ? [] : 'full',
    }, async () => {
      const { kind, rate, mix, phases, transfers, hour, first, later } = draw;
      const playFor = (duration: string, ...more: object[]) =>
        play({
          duration,
          data: { standby: 2, disk: { kind, capacity: 4 * TB } },
          cluster: { settings: { metadata: { transfers } } },
          traffic: { rate, mix, phases },
          faults: [{ ...first, at: `${hour}h` }, ...more],
          slo: { getP99Ms: 120, getP999Ms: 200, worstAvailability: 0.999, peakToMean: 1.5, peakDiskFill: 0.6 },
        });
      const alone = await playFor('4d');
      const followed = await playFor('4d', { ...later, at: '60h' });
      const prolonged = await playFor('9d');

      expect(hoursOf(alone.longRun?.incidents?.[0]?.endMs)).toBeLessThan(60);
      expect(followed.longRun?.incidents?.[0]).toEqual(alone.longRun?.incidents?.[0]);
      expect(verdicts(prolonged)).toEqual(verdicts(alone));
      for (const { figures } of [alone, followed, prolonged])
        for (const op of ['get', 'put']) {
          const names = ['P50Ms', 'P99Ms', 'P999Ms'].map((level) => op + level);
          const values = names.flatMap((name) => figures[name]?.value ?? []);
          expect(values).toEqual(values.toSorted((a, b) => a - b));
        }
    });
});
