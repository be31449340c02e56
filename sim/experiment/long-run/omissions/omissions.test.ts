import { expect, it } from 'vitest';
import { longestTimeOf } from '../../../record/schema.ts';
import { GB, type ScenarioChanges } from '../testdata/made-up.ts';
import { type Outcome, playedRun } from '../testdata/made-up-played.ts';
import { findOmissions } from './omissions.ts';

const ASKED = [
  'getP99Ms',
  'getP99AfterMs',
  'availability',
  'failed',
  'timeToBalanceMs',
  'timeToFullRedundancyMs',
  'fullestDisk',
];

/** The facts of each omission, and the figures whose objectives it could turn. */
async function found(changes: ScenarioChanges, outcome?: Outcome, amend = (played: Played) => played) {
  const omissions = findOmissions(amend(await playedRun(changes, outcome)));
  return omissions.map(({ facts, turns }) => ({ ...facts, turns: ASKED.filter(turns) }));
}
type Played = Awaited<ReturnType<typeof playedRun>>;

const limitedBy = (by: 'latency' | 'disk', ms: number) => ({ copying: { limitedMs: new Map([[by, ms]]) } });

it('finds nothing in a calm run', async () => {
  expect(await found({ slo: { getP99Ms: { max: 9 } } }, { figures: { getP99Ms: 1 } })).toEqual([]);
});

it('names the estimated figures that the scenario asks about', async () => {
  const changes = { slo: { failed: { max: 0 }, bytesMoved: { max: 1 } }, answeredBy: ['elections', 'failed'] };
  expect(await found(changes)).toMatchObject([{ what: 'counts', figures: ['failed', 'elections'], turns: ['failed'] }]);
});

it('doubts a met limit on a throttled time only within the error of such times', async () => {
  const toMs = Math.round(longestTimeOf(10_000, 4_000));
  const within = (max: number, name = 'timeToBalanceMs', value = 10_000) =>
    found({ slo: { [name]: { max } } }, { figures: { [name]: value }, bounds: limitedBy('latency', 4_000) });
  const facts = { what: 'throttle', fromMs: 10_000, toMs };
  expect(await within(10_000)).toEqual([{ ...facts, turns: ['timeToBalanceMs'] }]);
  expect(await within(10, 'underReplicatedSeconds', 10)).toMatchObject([facts]);
  for (const none of [
    within(9_999),
    within(toMs),
    within(toMs, 'underReplicatedSeconds', 10),
    within(10_000, 'bytesMoved'),
    within(10_000, 'getP99AfterMs'),
  ])
    expect(await none).toEqual([]);
});

it('names full queues that take over a fifth of the copying, the longest first', async () => {
  const overloadedMs = new Map([
    ['a', 5],
    ['b', 15],
  ]);
  const inCopying = (ms: number) => found({}, { bounds: { ...limitedBy('disk', ms), overloadedMs } });
  expect(await inCopying(99)).toEqual([{ what: 'full-queues', places: ['b', 'a'], ms: 20, turns: [] }]);
  expect(await inCopying(100)).toEqual([]);
});

it('weighs new data of unknown size against the disks and the objective', async () => {
  const grown = (unknownBytes: number, max: number, fullestDisk = 0.2) =>
    found(
      { slo: { fullestDisk: { max } } },
      { figures: { fullestDisk }, growth: { unknownBytes, addedBytes: 6 * GB } },
    );
  const moves = ['timeToBalanceMs', 'timeToFullRedundancyMs'];
  expect(await grown(4 * GB, 0.1)).toEqual([]);
  expect(await grown(30 * GB, 0.4)).toEqual([{ what: 'unknown-growth', bytes: 30 * GB, turns: moves }]);
  expect(await grown(30 * GB, 0.39)).toMatchObject([{ turns: [...moves, 'fullestDisk'] }]);
  expect(await grown(30 * GB, 1, 0.5)).toMatchObject([{ turns: ['getP99Ms', 'availability', 'failed', ...moves] }]);
});

it('doubts the moves once writes go past a full disk, and the requests only if they add data', async () => {
  const full = (isBypassed: boolean, hasMissedNewData: boolean) =>
    found({}, { fullDisks: { firstFull: { isBypassed }, hasMissedNewData } });
  const turns = ['timeToBalanceMs', 'fullestDisk'];
  expect(await full(false, false)).toEqual([]);
  expect(await full(true, false)).toEqual([{ what: 'full-disk', turns }]);
  expect(await full(true, true)).toMatchObject([{ turns: ['getP99Ms', 'availability', 'failed', ...turns] }]);
});

it('doubts a met latency while over a tenth of the requests fail', async () => {
  const at = (availability: number, getP99Ms: number) =>
    found({ slo: { getP99Ms: { max: 9 } } }, { figures: { getP99Ms }, window: { availability } });
  expect(await at(0.89, 9)).toMatchObject([{ what: 'overload', turns: ['getP99Ms'] }]);
  expect(await at(0.91, 9)).toEqual([]);
  expect(await at(0.89, 10)).toEqual([]);
});

it('tells of growing queues unasked if no request has failed yet', async () => {
  const growing = (played: Played) => {
    Object.assign(played.windows.judged, { areQueuesGrowing: true });
    return played;
  };
  expect(await found({}, { figures: { worstAvailability: 1 } }, growing)).toMatchObject([
    { what: 'overload', turns: ['getP99Ms', 'availability', 'failed'] },
  ]);
  expect(await found({}, { figures: { worstAvailability: 0.99 } }, growing)).toEqual([]);
});

it('tells of gray nodes if a slow disk holds up a repair, or misses writes', async () => {
  const faults = [{ kind: 'slow-disk', target: 'data-1', at: 5, factor: 9 }];
  const bounds = { longestFirst: () => [{ why: 'slow' as const }] };
  expect(await found({}, { faults, bounds })).toEqual([{ what: 'gray-nodes', turns: ['timeToBalanceMs'] }]);
  expect(await found({}, { faults })).toEqual([]);
  expect(await found({}, { bounds })).toEqual([]);
  const lagging = (played: Played) => {
    Object.assign(played.windows.judged, { laggingDisks: ['data-1'] });
    return played;
  };
  expect(await found({}, {}, lagging)).toMatchObject([
    { lagging: ['data-1'], turns: ['timeToBalanceMs', 'timeToFullRedundancyMs'] },
  ]);
});

it('tells of cold caches if a node with a cache returns', async () => {
  const cluster = { data: { count: 4, cacheBytes: GB } };
  const crash = { kind: 'crash', target: 'data-1', at: 5 };
  const faults = [{ ...crash, duration: 9 }];
  expect(await found({ cluster }, { faults })).toMatchObject([
    { what: 'cold-caches', turns: ['getP99Ms', 'availability', 'failed'] },
  ]);
  expect(await found({ cluster }, { faults: [crash] })).toEqual([]);
  expect(await found({}, { faults })).toEqual([]);
});

it.each([
  [['zone:a'], null, []],
  [['zone:a', 'zone:b'], 'metadata', ASKED.filter((name) => !['getP99AfterMs', 'fullestDisk'].includes(name))],
])('says what the servers of %j would have stopped: %s', async (target, stops, turns) => {
  const cluster = { zones: ['a', 'b', 'c'], metadata: { count: 3 }, gateways: { count: 3 } };
  const faults = [{ kind: 'crash', target, at: 5, hits: ['data-1'] }];
  expect(await found({ cluster }, { faults })).toMatchObject([{ what: 'servers', stops, turns }]);
});
