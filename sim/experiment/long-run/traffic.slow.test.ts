import { writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { propertiesOf } from '../../base/collections.ts';
import { judgeRun, type RunRecord } from '../../record/schema.ts';
import { HOUR_MS, longRun, playScenario, TB, withScenarioFile } from './testdata/runs.ts';

const KEYS = { count: 200, popularity: { kind: 'uniform' } };
const drain = (at: string) => ({ kind: 'drain', target: 'data-2', at });

/** Nine disks that each serve about ten reads a second. */
function scenario({ cluster, data, traffic, ...rest }: Record<string, unknown>) {
  const disks = { count: 9, disk: { seek: '100ms', capacity: 4 * TB }, ...propertiesOf(data) };
  return {
    duration: '24h',
    cluster: { data: disks, partitions: 64, stored: '25%', ...propertiesOf(cluster) },
    traffic: { rate: 10, sizes: '16KiB', keys: KEYS, ...propertiesOf(traffic) },
    ...rest,
  };
}

const flows = (changes: Record<string, unknown>) => withScenarioFile(scenario(changes), (file) => longRun(file));
const play = (changes: Record<string, unknown>) => playScenario(scenario(changes));
const verdicts = (run: RunRecord) => run.scenario.slo.map((slo) => judgeRun(run, slo));
const omissions = ({ notices = [] }: RunRecord) =>
  notices.flatMap(({ kind, facts }) => (kind === 'not-played' ? facts.what : []));

describe('data', () => {
  const FLASH = { disk: { kind: 'ssd', capacity: 4 * TB } };
  const writing = (mix: object, rate = 20) => ({ data: FLASH, traffic: { rate, sizes: 1e6, mix } });
  const DAY_BYTES = 20 * 1e6 * 86_400;

  it.each([
    [{ insert: 1 }, {}, 3],
    [{ insert: 1 }, { code: '4+2' }, 1.5],
    [{ insert: 3, delete: 1 }, {}, 1.5],
    [{ get: 1, delete: 1 }, {}, -1.5],
    [{ put: 1 }, {}, 0],
    [{ put: 1, delete: 1 }, {}, 0],
  ])('under %j on %j grows by %d times the traffic’s bytes', async (mix, cluster, times) => {
    const { disks, addedBytes = 0 } = await flows({ ...writing(mix), cluster });
    expect(addedBytes / DAY_BYTES).toBeCloseTo(times, 4);
    expect(disks.reduce((sum, { after }) => sum + 4 * Number(after), 0)).toBeCloseTo(9 + (times * DAY_BYTES) / TB, 3);
  });

  it('fills the first disk when arithmetic says, and the others go on', async () => {
    const { firstFull, held, run, fullestDisk, disks } = await flows(writing({ insert: 1 }, 100));
    const bytes = Math.max(...disks.map(({ id }) => held(id)));
    const perMs = ((bytes / run.start.sizes.meanBytes) * 100 * 1e6) / 64 / 1_000;
    expect(Number(firstFull?.atMs) / ((0.95 * 4 * TB - bytes) / perMs)).toBeCloseTo(1, 5);
    expect(fullestDisk.value).toBe(0.95);
    expect(disks.filter(({ after }) => after === 0.95).length).toBeGreaterThan(1);
  });

  it('fails the writes whose disks are all full, and no read', async () => {
    const three = { count: 3, disk: { kind: 'ssd', capacity: (0.25 * DAY_BYTES) / 0.7 } };
    const { figures, longRun: run } = await play({ ...writing({ get: 1, insert: 1 }), data: three });
    expect(Number(run?.firstFull?.atMs) / HOUR_MS).toBeCloseTo(12, 2);
    expect(figures['availability']?.value).toBeCloseTo(0.75, 2);
    expect(figures['worstAvailability']?.value).toBeCloseTo(0.5, 1);
  });

  it('moves at its size of the hour, and so does the minimum', async () => {
    const faults = [drain('12h')];
    const fixed = await flows({ ...writing({ put: 1 }), faults });
    const grown = await flows({ ...writing({ insert: 1 }), faults });
    expect(Number(grown.bytesMoved.value) / Number(fixed.bytesMoved.value)).toBeCloseTo(
      1 + (1.5 * DAY_BYTES) / (9 * TB),
      1,
    );
    expect(grown.bytesMovedOverLeast.value).toBeCloseTo(Number(fixed.bytesMovedOverLeast.value), 3);
  });

  it.each(['watermarks', 'weighted-move', 'goals'])(
    'does not prolong the run by what it makes %s move',
    async (rebalancer) => {
      const { servedMs, obstacle } = await flows({ ...writing({ insert: 1 }, 75), cluster: { rebalancer } });
      expect([servedMs, obstacle]).toEqual([24 * HOUR_MS, undefined]);
    },
  );
});

describe('flows', () => {
  const hoursOf = async (traffic: object, at: string) => {
    const { timeToBalanceMs } = await flows({ traffic, faults: [drain(at)], cluster: { backfillRate: 150e6 } });
    return Number(timeToBalanceMs.value) / HOUR_MS;
  };

  it('meet the load of their hour, also after the duration', async () => {
    const step = { phases: [{ kind: 'step', at: '12h', rate: 60 }] };
    expect(await hoursOf(step, '1h')).toBeCloseTo(await hoursOf({}, '1h'), 1);
    expect(await hoursOf(step, '3d')).toBeCloseTo(await hoursOf({ rate: 60 }, '3d'), 1);
    const daily = { rate: 40, phases: [{ kind: 'diurnal', period: '24h', swing: 0.9 }] };
    expect(await hoursOf(daily, '58h')).toBeCloseTo(await hoursOf(daily, '10h'), 1);
    expect(await hoursOf(daily, '10h')).toBeGreaterThan(1.5 * (await hoursOf(daily, '22h')));
  });

  it('take the mean of a period of minutes', async () => {
    const quick = { rate: 40, phases: [{ kind: 'diurnal', period: '2m', swing: 0.9 }] };
    expect(await hoursOf(quick, '1h')).toBeCloseTo(await hoursOf({ rate: 40 }, '1h'), 1);
  });

  it.each([
    ['drain', 'latency'],
    ['crash', undefined],
  ])('of a %s have the obstacle %s if p99 is always over the limit', async (kind, obstacle) => {
    const cluster = { settings: { metadata: { transfers: { clientP99LimitMs: 1 } } } };
    const data = { disk: { kind: 'hdd', capacity: TB } };
    const { longRun: run } = await play({ cluster, data, traffic: { rate: 100 }, faults: [{ ...drain('1m'), kind }] });
    expect([run?.throttled !== undefined, run?.obstacle?.kind]).toEqual([true, obstacle]);
  });

  it('are throttled only under the load that passes the latency limit', { tags: 'full' }, async () => {
    const transfers = { clientP99LimitMs: 900, leastBytesPerSecond: 1e5 };
    const traffic = { phases: [{ kind: 'step', at: '10m', duration: '1h', rate: 120 }] };
    const { longRun: run } = await play({
      traffic,
      faults: [drain('1m')],
      cluster: { settings: { metadata: { transfers } } },
    });
    const delayMs = Number(run?.endMs) - Number(run?.throttled?.unthrottledEndMs);
    expect(run?.obstacle).toBeUndefined();
    expect(delayMs).toBeGreaterThan(0);
    expect(delayMs).toBeLessThan(HOUR_MS);
  });
});

describe('windows', () => {
  it('judge a late overload, weigh it by its requests, and play its load before and after', async () => {
    const traffic = { phases: [{ kind: 'step', at: '20h', duration: '1h', rate: 230 }] };
    const { figures, longRun: run } = await play({ traffic, faults: [drain('1m')] });
    expect(run).toMatchObject({
      windowAtMs: 20 * HOUR_MS,
      leastAvailableAtMs: 20 * HOUR_MS,
      assumed: { requestsPerS: 230 },
    });
    // That hour has half of the day's requests.
    expect(figures['availability']?.value).toBeCloseTo((1 + Number(figures['worstAvailability']?.value)) / 2, 3);
    expect(figures['worstAvailability']?.value).toBeLessThan(0.5);
    expect(figures['getP99BeforeMs']?.value).toBeGreaterThan(800);
    expect(figures['getP99AfterMs']?.value).toBeGreaterThan(800);
  });

  it('look for the load at which requests begin to fail', async () => {
    const phases = [
      { kind: 'step', at: '1h', duration: '20h', rate: 70 },
      { kind: 'step', at: '22h', duration: '1m', rate: 125 },
    ];
    const { figures } = await play({ traffic: { rate: 1, phases } });
    expect(figures['worstAvailability']?.value).toBeLessThan(0.9);
    expect(figures['availability']?.value).toBeGreaterThan(0.99);
  });

  it('leave out an overload during the warm-up, and give the mean goodput', async () => {
    const phases = [
      { kind: 'step', at: 0, duration: '30s', rate: 300 },
      { kind: 'step', at: '12h', rate: 20 },
    ];
    const { figures } = await play({ warmup: '30s', traffic: { phases } });
    expect(figures['worstAvailability']?.value).toBe(1);
    expect(figures['goodputPerS']?.value).toBeCloseTo(15, 1);
  });

  it('find a log’s overload of reads beside a faster burst of cheap requests', async () => {
    const lineAt = (second: number) => {
      const [op, count] = ({ 2: ['HEAD', 200], 6: ['GET', 150] } as const)[Math.floor(second / 30)] ?? ['GET', 5];
      return Array.from({ length: count }, (_, i) => `${1_700_000_000 + second},${op},key-${i},1000\n`).join('');
    };
    const { longRun: run } = await withScenarioFile({}, (file) => {
      writeFileSync(`${file}.csv`, `time,op,key,size\n${Array.from({ length: 300 }, (_, i) => lineAt(i)).join('')}`);
      return playScenario({ ...scenario({ duration: '5m' }), traffic: { trace: `${file}.csv`, timeScale: 1 } });
    });
    expect(Math.floor(Number(run?.leastAvailableAtMs) / 30_000)).toBe(6);
  });

  it('give a closed loop the rate that it usually achieves', { tags: 'full' }, async () => {
    const users = { arrivals: { kind: 'closed-loop', users: 2, thinkTime: '50ms' }, keys: KEYS, mix: { insert: 1 } };
    const addedBy = async (loads: object) =>
      (await playScenario({ ...scenario({}), traffic: { loads } })).longRun?.addedBytes;
    const beside = await addedBy({ users, burst: { rate: 100, keys: KEYS, duration: '20s' } });
    expect(Number(beside) / Number(await addedBy({ users }))).toBeCloseTo(1, 1);
  });

  it('give put p99 before and after the moves', async () => {
    const { figures } = await play({
      data: { disk: { capacity: 4 * TB } },
      traffic: { mix: { put: 1 } },
      faults: [drain('1m')],
    });
    for (const calm of ['putP99BeforeMs', 'putP99AfterMs'])
      expect(figures[calm]?.value).toBeLessThan(Number(figures['putP99Ms']?.value) / 2);
  });

  it('copy from the senders of their moment', async () => {
    const changes = { traffic: { rate: 1 }, faults: [{ kind: 'crash', target: 'data-2', at: 0 }], data: { count: 24 } };
    const { transfers = [] } = (await flows(changes)).run.observed.moments.busiest?.snapshot() ?? {};
    const { nodes } = await play(changes);
    const busy = nodes.filter(
      ({ role, series }) =>
        role === 'data' && series.utilisation.filter((u) => Number(u) > 0.1).length > 0.5 * series.utilisation.length,
    );
    expect(new Set(busy.map(({ id }) => id))).toEqual(
      new Set(transfers.flatMap(({ to, senders = [] }) => [to, ...senders])),
    );
  });

  it.each([
    ['hot-keys', 'met-after-moves'],
    ['none', 'missed'],
  ])('find that with %s, an objective under a late hot key is %s', { tags: 'full' }, async (rebalancer, verdict) => {
    const traffic = { rate: 85, phases: [{ kind: 'hot-key', at: '5h', share: 0.9 }] };
    const data = { disk: { seek: '40ms', capacity: 4 * TB } };
    const record = await play({ traffic, data, cluster: { rebalancer }, slo: { worstAvailability: 0.99 } });
    expect(verdicts(record)).toEqual([verdict]);
  });
});

describe('what is not played', () => {
  const down = (target: string, more = {}) => ({
    faults: [{ kind: 'crash', target, at: '1h', duration: '50s', ...more }],
  });
  const members = (count: number, zones: number) => ({ cluster: { zones, metadata: { count } } });
  const pastEnd = (phase: object) => ({ duration: '1h', faults: [drain('50m')], traffic: { phases: [phase] } });
  const throttledRepair = {
    traffic: { rate: 100 },
    cluster: { settings: { metadata: { transfers: { clientP99LimitMs: 0.01, leastBytesPerSecond: 1e6 } } } },
    faults: [{ kind: 'wipe-disk', target: 'data-2', at: '1h', duration: '1s' }],
  };
  const fast = { disk: { kind: 'ssd', capacity: 4 * TB } };

  it.each<[string, string[], string, Record<string, unknown>]>([
    ['a plain restart', [], 'met', down('data-2')],
    ['a written sole member’s zone', ['servers'], 'missed', { ...down('zone:a'), ...members(1, 3) }],
    ['a zone with a minority', ['servers'], 'met', { ...down('zone:a'), ...members(3, 3) }],
    ['a zone with the quorum', ['servers'], 'missed', { ...down('zone:a'), ...members(3, 2) }],
    ['the only gateway’s zone', ['servers'], 'missed', { ...down('zone:a'), cluster: { gateways: { count: 1 } } }],
    ['a cache', ['cold-caches'], 'met', { ...down('data-2'), data: { ...fast, cacheBytes: '50%' } }],
    ['a miss', ['cold-caches'], 'missed', { ...down('data-2'), data: { cacheBytes: '5%' }, slo: { getP99Ms: 1 } }],
    ['missed writes', [], 'met', { ...down('data-2'), traffic: { sizes: 4e6, mix: { get: 1, put: 1 } } }],
    [
      'writes that a slow disk misses',
      ['gray-nodes'],
      'not-judged',
      {
        data: { disk: { kind: 'hdd', capacity: 4 * TB } },
        traffic: { rate: 30, sizes: 8e6, mix: { put: 1 } },
        faults: [{ kind: 'slow-disk', target: 'data-2', at: '1h', duration: '1h', factor: 10 }],
        slo: { underReplicatedSeconds: 60 },
      },
    ],
    [
      'a throttled repair near its limit',
      ['throttle'],
      'not-judged',
      { ...throttledRepair, slo: { timeToFullRedundancyMs: '4d' } },
    ],
    ['a throttled repair far from it', [], 'met', { ...throttledRepair, slo: { timeToFullRedundancyMs: '10d' } }],
    ['a silent crash', [], 'missed', down('zone:c', { mode: 'machine', at: '1s', duration: '9s' })],
    [
      'a wipe',
      [],
      'missed',
      { ...down('zone:c', { kind: 'wipe-disk', at: '1s', duration: '9s' }), cluster: { stored: 1e9 } },
    ],
    ['a herd', ['retries'], 'not-judged', { ...down('role:data'), traffic: { herd: '1s' } }],
    [
      'a day’s curve',
      ['late-phases'],
      'not-judged',
      { faults: [drain('20h')], traffic: { phases: [{ kind: 'diurnal', period: '1d' }] } },
    ],
    [
      'an overload',
      ['overload'],
      'not-judged',
      { data: {}, traffic: { rate: 97 }, duration: '8s', slo: { availability: 0.9 } },
    ],
    [
      'a drain of disks that clients overload',
      ['full-queues'],
      'missed',
      { data: {}, traffic: { rate: 130 }, duration: '2s', faults: [drain('1s')], slo: { timeToBalanceMs: '1h' } },
    ],
    ['a step at the end', ['late-phases'], 'not-judged', pastEnd({ kind: 'step', at: '1h', rate: 20 })],
    ['a ramp past the end', ['late-phases'], 'not-judged', pastEnd({ kind: 'ramp', at: 0, duration: '2h', rate: 20 })],
    ['a ramp to the end', [], 'met', pastEnd({ kind: 'ramp', at: 0, duration: '1h', rate: 20 })],
    ['a burst to the end', ['late-phases'], 'met', pastEnd({ kind: 'step', at: '59m', duration: '1m', rate: 20 })],
    ['a count', ['counts'], 'not-judged', { slo: { failed: 0 } }],
    ['a deadline', [], 'met', { ...down('data-2'), convergeWithin: '1s' }],
    [
      'puts beside deletes',
      ['unknown-growth'],
      'not-judged',
      { duration: '2d', traffic: { sizes: 1e6, mix: { insert: 1, put: 1, delete: 1 } }, slo: { fullestDisk: 0.33 } },
    ],
  ])('%s has the notes %j, and its objective is %s', async (_name, notes, verdict, changes) => {
    const record = await play({ duration: '30s', data: fast, slo: { getP99Ms: 500 }, ...changes });
    expect([omissions(record), verdicts(record)]).toEqual([notes, [verdict]]);
  });
});
