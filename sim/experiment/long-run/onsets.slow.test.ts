import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { propertiesOf, sumOf } from '../../base/collections.ts';
import type { RunRecord } from '../../record/schema.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { runTrial } from '../trial.ts';
import { playScenario, trialOf, withScenarioFile } from './testdata/runs.ts';

function scenario(faults: readonly object[], { cluster, ...rest }: Record<string, unknown> = {}) {
  return {
    duration: '1h',
    cluster: {
      data: { count: 6, disk: { kind: 'hdd', capacity: 1e12 } },
      partitions: 32,
      stored: '10%',
      ...propertiesOf(cluster),
    },
    traffic: { rate: 100, keys: { count: 100, popularity: { kind: 'uniform' } }, mix: { get: 0.9, put: 0.1 } },
    faults,
    ...rest,
  };
}

const play = (...changes: Parameters<typeof scenario>) => playScenario(scenario(...changes));
const figureOf = ({ figures }: RunRecord, name: string) => Number(figures[name]?.value);
const violated = ({ checks }: RunRecord) => checks.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id);
const silent = { kind: 'crash', mode: 'machine', target: 'data-2', at: '10min', duration: '30s' };

it('shows one silent crash in the worst p99 and in its event, but not in the p99 of an hour', async () => {
  const record = await play([silent]);
  const [{ onset, latencies } = {}] = record.longRun?.incidents ?? [];
  expect(figureOf(record, 'worstP99Ms')).toBeGreaterThan(1_000);
  expect(onset?.latencies['getP99Ms']).toBeGreaterThan(1_000);
  expect(Math.max(figureOf(record, 'getP99Ms'), Number(latencies?.['getP99Ms']))).toBeLessThan(100);
  expect(record.longRun?.windows?.filter(({ onsetMs }) => onsetMs)).toMatchObject([
    { atMs: 600_000, worstIn: expect.arrayContaining(['worstP99Ms']) },
  ]);
});

it('counts the failures of an onset once for each event, and plays alike events once', { tags: 'full' }, async () => {
  const zone = { ...silent, target: 'zone:a' };
  const cluster = { gateways: { count: 6 }, metadata: { count: 3 } };
  const once = await play([zone], { cluster });
  let onsets = 0;
  const thrice = await withScenarioFile(scenario([{ ...zone, every: '20min' }], { cluster }), async (file) =>
    runTrial(await trialOf(file), {
      onProgress: (activity, share) => {
        if (activity.includes('first seconds') && share === 1) onsets++;
      },
    }),
  );
  expect(figureOf(once, 'worstAvailability')).toBeLessThan(0.9);
  expect(once.longRun).toMatchObject({ leastAvailableAtMs: 600_000, leastAvailableOnsetMs: 10_000 });
  expect([onsets, figureOf(thrice, 'failed') / figureOf(once, 'failed')]).toEqual([1, expect.closeTo(3, 1)]);
});

describe('a zone that goes dark', () => {
  const zone = { ...silent, target: 'zone:a', at: '50min' };
  const cluster = { gateways: { count: 6 }, metadata: { count: 3 } };
  const slow = (minute: number) => ({
    kind: 'slow-disk',
    target: 'data-3',
    factor: 1 + minute / 100,
    at: `${minute}min`,
    duration: '1s',
  });

  it.each([
    ['at the end of another fault’s onset', [{ ...slow(1), at: 50 * 60_000 - 9_990 }], { duration: '10s' }],
    [
      'beside a crash, after many other onsets',
      [...[1, 2, 3, 4, 5, 6, 7].map(slow), silent, { ...silent, at: 50 * 60_000 - 2_000 }],
      {},
    ],
  ])('gets its own seconds %s', { tags: 'full' }, async (_name, others, changes) => {
    expect(figureOf(await play([...others, zone], { cluster, ...changes }), 'worstAvailability')).toBeLessThan(0.95);
  });

  it('fails as many requests as its own minute has, also in a short burst', { tags: 'full' }, async () => {
    const phases = [{ kind: 'step', at: '29min', duration: '2min', rateFactor: 5 }];
    const traffic = { rate: 40, keys: { count: 100 }, phases };
    const failedAt = async (...times: string[]) =>
      figureOf(
        await play(
          times.map((at) => ({ ...zone, at })),
          { cluster, traffic },
        ),
        'failed',
      );
    const busy = await failedAt('30min');
    const calm = await failedAt('50min');
    expect(busy).toBeGreaterThan(3 * calm);
    expect(await failedAt('30min', '50min')).toBeCloseTo(busy + calm, -0.5);
  });

  it('has a worst p99 under thin traffic', async () => {
    const record = await play([zone], { cluster, traffic: { rate: 8, keys: { count: 20 } } });
    expect(figureOf(record, 'worstP99Ms')).toBeGreaterThan(1_000);
  });
});

// A scenario of up to a minute is a sample of the traffic. An ordinary run of this one has a get p99 of a second.
it.each([
  ['in its burst', ['32s'], 32_000, 'getP99Ms'],
  ['in its burst, after a like one in calm seconds', ['5s', '32s'], 32_000, 'getP99Ms'],
  ['after it, at its peak', ['70s'], 70_000, 'worstP99Ms'],
])('lets a crash meet the traffic of a sample %s', async (_name, times, atMs, figure) => {
  const phases = [{ kind: 'step', at: '30s', duration: '12s', rateFactor: 30 }];
  const traffic = { rate: 5, keys: { count: 300, popularity: { kind: 'uniform' } }, mix: { get: 1 }, phases };
  const cluster = { code: '4+2', data: { count: 18, disk: { kind: 'ssd', capacity: 1e9 } } };
  const faults = times.map((at) => ({ ...silent, at, duration: '8s' }));
  const record = await play(faults, { cluster, traffic, duration: '60s' });
  expect(figureOf(record, figure)).toBeGreaterThan(1_000);
  expect(record.longRun?.windows?.find(({ worstIn }) => worstIn?.includes(figure))).toMatchObject({
    atMs,
    requestsPerS: 150,
  });
});

it('does not let the crash of a drained node stand for that of a busy one', async () => {
  const faults = [
    { kind: 'drain', target: 'data-6', at: '1min' },
    { ...silent, target: 'data-6', at: '10h' },
    { ...silent, at: '20h' },
  ];
  expect(figureOf(await play(faults), 'worstP99Ms')).toBeGreaterThan(1_000);
});

it.each(['3.9s', '4.1s'])('shows a slow spell of %s in its event', async (duration) => {
  const { longRun } = await play([{ kind: 'slow-disk', target: 'data-1', factor: 20, at: '10min', duration }]);
  expect(longRun?.incidents?.[0]?.onset?.latencies['getP99Ms']).toBeGreaterThan(200);
});

it('brings a node back in the onset of the next, so that a slow round of restarts fails no write', async () => {
  const record = await play([
    { kind: 'rolling-restart', target: 'role:data', at: '1min', duration: '6min', downMs: '59s' },
  ]);
  expect([figureOf(record, 'worstAvailability'), violated(record)]).toEqual([expect.closeTo(1, 1), []]);
});

describe.each([
  ['a wipe of a zone', { kind: 'wipe-disk', target: 'zone:b', duration: '2s' }],
  ['a wipe of every copy', { kind: 'wipe-disk', target: ['data-1', 'data-2', 'data-3'], duration: '2s' }],
  ['a crash at the start', { ...silent, at: 0 }],
])('%s', (name, fault) => {
  it('is played, and the store is blamed for nothing', { tags: name.includes('every') ? 'full' : [] }, async () => {
    const record = await play([{ at: '10min', ...fault }]);
    expect([record.longRun?.incidents?.[0]?.onset !== undefined, violated(record)]).toEqual([true, []]);
  });
});

// All new copies enter one rack. The limit then overshoots about once a minute, for as long as the repair lasts.
it('fails requests throughout a repair over a thin uplink, as an ordinary run does', { tags: 'full' }, async () => {
  const cluster = { data: { count: 24, disk: { kind: 'hdd', capacity: 6e12 } }, network: { rackUplinkPerS: '1Gbps' } };
  const clients = { rate: 120, sizes: '64KiB', keys: { count: 500, popularity: { kind: 'uniform' } } };
  const ballast = { rate: 1e-4, sizes: '8MiB', mix: { get: 1 }, keys: { prefix: 'ballast/', count: 60_000 } };
  const faults = [{ kind: 'crash', mode: 'machine', target: 'data-5', at: '5s' }];
  // In both engines, the seed's layout decides how often the bursts recur, so only means over seeds can agree.
  const repairsOf = (stored: string, duration: string, traffic: object) => {
    const repair = { duration, fill: 'bulk', cluster: { ...cluster, partitions: 256, stored }, traffic, faults };
    const slo = { worstAvailability: 0.9 };
    return Promise.all([1, 2, 3, 4].map((seed) => playScenario({ ...repair, slo }, undefined, seed)));
  };
  const ordinary = await repairsOf('none', '11min', { loads: { clients, ballast } });
  const long = await repairsOf('40%', '5h', clients);
  const failedLate = ({ operations, buckets }: RunRecord) =>
    sum(operations[0]?.series.failed.slice(180_000 / buckets.widthMs) ?? []);
  expect(sumOf(ordinary, failedLate)).toBeGreaterThan(sumOf(ordinary, (run) => figureOf(run, 'failed')) / 2);
  const failing = (run: RunRecord) => 1 - figureOf(run, 'availability');
  const pace = (run: RunRecord) => figureOf(run, 'bytesMoved') / (figureOf(run, 'timeToFullRedundancyMs') - 60_000);
  const worst = (run: RunRecord) => 1 - figureOf(run, 'worstAvailability');
  const isWithin = (ratio: number, of: typeof pace) =>
    Math.abs(Math.log(sumOf(long, of) / sumOf(ordinary, of))) < Math.log(ratio);
  expect([isWithin(2, failing), isWithin(1.5, worst), isWithin(1.25, pace)]).toEqual([true, true, true]);
});

it('runs the checks', async () => {
  const file = join(folderForTest(), 'prompt.mjs');
  writeFileSync(
    file,
    `export default {
      name: 'prompt',
      statement: 'No request takes a second.',
      create: ({ pass, fail }) => ({
        onEvent: (event) => event.kind === 'operation' && (event.latencyMs < 1000 ? pass() : fail('too slow')),
      }),
    };`,
  );
  const checks = { custom: [file] };
  // Its peers learn at once that a process has ended, but must wait for a silent machine.
  expect(violated(await play([{ ...silent, mode: 'process' }], { checks }))).toEqual([]);
  expect(violated(await play([silent], { checks }))).toEqual(['prompt']);
});
