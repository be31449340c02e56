import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { setupLine } from '../../../reports/answer/setup.ts';
import { answerComparison } from '../../../reports/compare/answer.ts';
import { comparisonOf } from '../../audit/in-process.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import { omittableEntriesOf } from '../../studies/causes/script.ts';
import { parseObjectives } from '../../studies/compare/objectives.ts';
import { sameDataOn } from '../../studies/resize.ts';
import { ROOT } from '../../testdata/trials.ts';
import { summariseLongRunSetup } from '../long-run/results/setup.ts';
import { HOUR_MS, longRun, playScenario, TB, withScenarioFile } from '../long-run/testdata/runs.ts';
import { summariseSetup } from '../observation/setup.ts';
import { isLongRun } from '../real-size.ts';
import { trafficOf } from '../trial.ts';
import { parseOverride } from './file/override.ts';
import { lint } from './lint/lint.ts';
import { loadScenario, resolveVariant } from './load.ts';

const DRAFT = { cluster: { data: { count: 9 } }, traffic: { rate: 10 } };
const SIZED = { data: { count: 9, disk: { capacity: 20 * TB } }, stored: 60 * TB };
const UNSIZED = { data: { count: 9 }, stored: 60 * TB };
const CRASH = { kind: 'crash', target: 'data-3', at: '1s' };

const load = (fields: object, ...set: string[]) =>
  withScenarioFile({ ...DRAFT, ...fields }, (file) => loadScenario(ROOT, file, set.map(parseOverride)));

async function variantOf(...draft: Parameters<typeof load>) {
  const loaded = await load(...draft);
  return resolveVariant(loaded, Object.keys(loaded.scenario.variants)[0] ?? '');
}

const scenarioOf = async (...draft: Parameters<typeof load>) => (await variantOf(...draft)).scenario;
const movesOf = (fields: object) => withScenarioFile({ ...DRAFT, ...fields }, (file) => longRun(file));

async function warningsOf(fields: object, only?: string[]) {
  const loaded = await load(fields);
  const { warnings } = await lint(ROOT, loaded, only ?? Object.keys(loaded.scenario.variants));
  return warnings.map(({ notice }) => notice.kind);
}

async function setupOf(fields: object) {
  const variant = await variantOf(fields);
  const summarise = isLongRun(variant.scenario) ? summariseLongRunSetup : summariseSetup;
  return summarise(variant, await trafficOf(ROOT, variant, 1));
}

describe('a variant that is nested like the scenario', () => {
  const sizes = { kind: 'lognormal', medianBytes: 1_000, sigma: 1 };
  const base = { cluster: SIZED, traffic: { rate: 10, sizes, mix: { get: 9, put: 1 } }, faults: [CRASH] };
  const balancer = { name: 'power-of-d', options: { d: 3 } };

  it.each([
    [
      { cluster: { data: { count: 12 } }, duration: '9s' },
      { 'cluster.data.count': 12, duration: '9s' },
    ],
    [
      { 'cluster.data.count': 12, set: { warmup: 5 } },
      { 'cluster.data.count': 12, warmup: 5 },
    ],
    [{ cluster: {}, faults: [] }, { faults: [] }],
    [{ cluster: { client: { hedge: {} }, balancer } }, { 'cluster.client.hedge': {}, 'cluster.balancer': balancer }],
    [{ traffic: { mix: { get: 1 } } }, { 'traffic.mix': { get: 1 } }],
    [{ traffic: { sizes: { sigma: 2 } } }, { 'traffic.sizes.sigma': 2 }],
    [{ traffic: { sizes: { kind: 'fixed', bytes: 2 } } }, { 'traffic.sizes': { kind: 'fixed', bytes: 2 } }],
    [{ traffic: { sizes: { kind: 'lognormal', sigma: 2 } } }, { 'traffic.sizes.sigma': 2 }],
  ])('%j sets %j', async (a, set) => {
    expect((await load({ ...base, variants: { a } })).scenario.variants['a']?.set).toEqual(set);
  });

  it('keeps the size of disks of another kind, and gives way to --set', async () => {
    const a = { cluster: { data: { count: 12, disk: { kind: 'nvme' } } } };
    const { cluster } = await scenarioOf({ ...base, variants: { a } }, 'variants.a.cluster.data.count=15');
    expect(cluster.data).toMatchObject({ count: 15, disk: { kind: 'nvme', capacity: 20 * TB } });
  });

  it('replaces a code with copies, and gives options to the scenario’s algorithm', async () => {
    const cluster = { ...SIZED, code: '4+2', balancer: 'power-of-d' };
    const a = { cluster: { replication: 3, balancer: { options: { d: 3 } } } };
    expect((await scenarioOf({ cluster, variants: { a } })).cluster).toMatchObject({ replication: 3, balancer });
  });

  it('keeps a kind that the command line takes from the scenario', async () => {
    const cluster = { data: { count: 9, disk: 'hdd' } };
    const variants = { a: { cluster: { data: { disk: { kind: 'hdd', capacity: TB } }, replication: 2 } } };
    const played = await scenarioOf({ cluster, variants }, 'cluster.data.disk=nvme', 'cluster.code=4+2');
    expect(played.cluster).toMatchObject({ data: { disk: { kind: 'hdd', capacity: TB } }, replication: 2 });
  });

  it('gives way to its own `set`, and gives options to its own algorithm', async () => {
    const a = { balancer: 'power-of-d', cluster: { partitions: 8, balancer: { options: { d: 3 } } } };
    const { cluster } = await scenarioOf({ variants: { a } }, 'variants.a.set.cluster.partitions=16');
    expect(cluster).toMatchObject({ partitions: 16, balancer });
  });

  it('may replace one load with several', async () => {
    const { traffic } = await scenarioOf({ variants: { a: { traffic: { loads: { web: { rate: 7 } } } } } });
    expect(traffic).toMatchObject({ loads: { web: { rate: 7 } } });
  });

  it.each([
    [true, [{ ...CRASH, kind: 'drain' }]],
    [false, [CRASH, { ...CRASH, kind: 'drain' }]],
    [false, []],
  ])('may have meant to add its faults: %s for %j', async (isWarned, faults) => {
    const warnings = await warningsOf({ faults: [CRASH], variants: { a: {}, b: { faults } } });
    expect(warnings.includes('faults-replaced')).toBe(isWarned);
  });

  it('has its errors at their own place in the file', async () => {
    const draft = { ...DRAFT, variants: { a: { cluster: { copies: 2 } } } };
    await expect(load(draft)).rejects.toThrow(`:1:${JSON.stringify(draft).indexOf('"copies') + 1}: `);
  });

  it('may be the one that starts the standby nodes', async () => {
    const cluster = { data: { count: 9, standby: 1 } };
    const variants = { stay: {}, grow: { faults: [{ kind: 'add-nodes', target: 'data-10', at: '1s' }] } };
    expect(await warningsOf({ cluster })).toContain('unused-standby');
    expect(await warningsOf({ cluster, variants }, ['stay'])).not.toContain('unused-standby');
  });
});

describe('a change of the number of copies', () => {
  const order = (copies: number, more = {}) => [{ kind: 'set-replication', copies, at: '1s', ...more }];

  it.each([
    [{ cluster: { code: '4+2' }, faults: order(3) }, /faults\.0\.kind: .*erasure code, 4\+2.*--code 4\+2,3/],
    [{ faults: order(2, { writeQuorum: 3 }) }, /faults\.0\.writeQuorum: found 3; accepted: at most its copies, 2/],
    [{ cluster: { data: { count: 3 } }, faults: order(4) }, /faults\.0\.copies: found 4; accepted: at most 3/],
  ])('is refused in %j', async (scenario, message) => {
    await expect(warningsOf(scenario)).rejects.toThrow(message);
  });

  it('may count on nodes that are added', async () => {
    const faults = [{ kind: 'add-nodes', count: 1, at: 0 }, ...order(4)];
    expect(await warningsOf({ cluster: { data: { count: 3 } }, faults })).not.toContain('unchanged-copies');
  });

  it('is pointed out if it changes nothing in any variant', async () => {
    expect(await warningsOf({ faults: order(3) })).toContain('unchanged-copies');
    const variants = { three: {}, two: { cluster: { replication: 2 } } };
    expect(await warningsOf({ faults: order(3), variants })).not.toContain('unchanged-copies');
  });
});

describe('a percentage of failed requests', () => {
  it.each([
    [{ failed: '10%' }, { availability: { min: 0.9 } }],
    [{ failed: '0%' }, { availability: { min: 1 } }],
    [{ failed: { min: '7%', max: 90 } }, { failed: { max: 90 }, availability: { max: 0.93 } }],
    [{ failed: '0.1%', availability: '99%' }, { availability: { min: 0.999 } }],
    [{ availability: '99%', failed: '5%' }, { availability: { min: 0.99 } }],
    [{ 'web.failed': '1%' }, { 'web.availability': { min: 0.99 } }],
    [{ failed: 10 }, { failed: { max: 10 } }],
  ])('%j means %j', async (slo, meant) => {
    expect((await scenarioOf({ traffic: { loads: { web: { rate: 5 } } }, slo })).slo).toEqual(meant);
  });

  it('means the same in --slo and in a variant, and stays a count in the gate', async () => {
    expect(parseObjectives('failed=10%,failed<=3')).toEqual([
      { figure: 'availability', bound: 'min', limit: 0.9 },
      { figure: 'failed', bound: 'max', limit: 3 },
    ]);
    const variants = { a: { set: { 'slo.failed': '10%' } } };
    expect((await scenarioOf({ variants })).slo).toEqual({ availability: { min: 0.9 } });
    expect((await load({ gate: { failed: { kind: 'budget', max: '10%' } } })).scenario.gate).toHaveProperty(
      'failed.max',
      0.1,
    );
  });

  it.each([
    [{ slo: { failed: '200%' } }, 'slo.failed.max: found "200%"'],
    [{ slo: { failed: '1%', availability: 99.9 } }, 'slo.availability.min: found 99.9'],
    [{ slo: { fullestDisk: { max: '101%' } } }, 'slo.fullestDisk.max: found "101%"'],
    [{ slo: { worstAvailability: -0.1 } }, 'slo.worstAvailability.min: found -0.1'],
    [{ gate: { availability: { kind: 'budget', min: 99 } } }, 'gate.availability.min: found 99'],
    [{ variants: { a: { set: { 'slo.unknown': '150%' } } } }, 'variants.a: slo.unknown.max: found "150%"'],
  ])('is refused beyond 0 to 100 %%, like any share: %j', async (fields, found) => {
    await expect(load(fields)).rejects.toThrow(`${found}; accepted: a share from 0 to 100%`);
  });

  it('has the same range in --slo, which a ratio may exceed', async () => {
    expect(() => parseObjectives('failed=200%')).toThrow('--slo: failed: found "200%"; accepted: a share');
    expect(parseObjectives('peakToMean=120%,failed=200').map(({ limit }) => limit)).toEqual([1.2, 200]);
    const { slo } = await scenarioOf({ slo: { peakToMean: '120%', failed: '100%' } });
    expect(slo).toEqual({ peakToMean: { max: 1.2 }, availability: { min: 0 } });
  });
});

it.each([
  [{ traffic: { profile: 'a', sample: 0.5 } }, ['traffic.sample']],
  [{ traffic: { trace: 'a', keys: { count: 5 }, mix: { get: 1 } } }, ['traffic.keys', 'traffic.mix']],
  [{ traffic: { trace: 'a', workload: 'ycsb-a' } }, ['traffic.workload']],
  [{ traffic: { rate: 5, keys: {}, loops: 2, from: 0 } }, ['traffic.loops', 'traffic.from']],
  [{ traffic: { loads: { a: { profile: 'a', loops: 2 } } } }, ['traffic.loads.a.loops']],
  [{ traffic: { profile: 'a' }, variants: { a: { traffic: { sample: 0.5 } } } }, ['traffic.sample']],
])('blames only the fields of another form of load in %j', async (fields, paths) => {
  const lines = await load(fields).then(
    () => [],
    (error: Error) => error.message.split('\n'),
  );
  expect(lines).toEqual(paths.map((path) => expect.stringContaining(`${path}: found in a`)));
});

describe('every', () => {
  const restart = { ...CRASH, duration: '1s', every: '4s' };

  it('repeats a fault within the duration, as one suspect', async () => {
    const traffic = { rate: 10, keys: { count: 10 } };
    const draft = { ...DRAFT, traffic, duration: '9s', faults: [restart, { ...CRASH, at: '3s', duration: '1s' }] };
    const record = await playScenario(draft);
    expect(record.faults.map(({ startMs }) => startMs)).toEqual([1_000, 3_000, 5_000]);
    expect(omittableEntriesOf(await variantOf(draft), record)).toMatchObject([
      { path: 'faults[0]', omitted: [0, 2], of: ['data-3'] },
      { path: 'faults[1]', omitted: [1] },
    ]);
    const withLog = { ...(await variantOf(draft)), failureLogs: [{ file: 'log', from: 0, to: 1 }] };
    expect(omittableEntriesOf(withLog, record).map(({ kind }) => kind)).toEqual(['failure-log', 'crash']);
  });

  it('hits each random node once before it hits any again', async () => {
    const target = { random: 2, of: ['data-1', 'data-2', 'data-3', 'data-4', 'data-5'] };
    const faults = [{ kind: 'slow-cpu', factor: 2, target, at: 0, duration: '1s', every: '1s' }];
    const traffic = { rate: 100, keys: { count: 10 } };
    const record = await playScenario({ ...DRAFT, traffic, duration: '5s', faults });
    const hit = record.faults.flatMap(({ targets }) => targets);
    expect(new Set(hit.slice(0, 4)).size).toBe(4);
    expect(hit.sort()).toEqual(target.of.flatMap((id) => [id, id]));
  });

  it.each(['crash', 'drain'])('loses another node with each random %s at real size', async (kind) => {
    const of = ['data-1', 'data-2', 'data-3', 'data-4'];
    const faults = [{ kind, target: { random: 1, of }, at: '1h', every: '2d' }];
    const { longRun } = await playScenario({ ...DRAFT, cluster: { ...SIZED, stored: 9 * TB }, duration: '7d', faults });
    expect(longRun?.incidents?.map(({ movedBytes }) => movedBytes > TB / 2)).toEqual([true, true, true, true]);
  });

  it('follows a change to faults that were resolved before', async () => {
    const { faults } = await scenarioOf({ duration: '9s', faults: [restart] });
    const changed = await scenarioOf({ duration: 10_000, faults }, 'faults.0.target=data-1');
    expect(changed.faults.map(({ target }) => target)).toEqual(['data-1', 'data-1', 'data-1']);
  });

  it('adds new nodes each time, for as long as a variant lasts', async () => {
    const faults = [{ kind: 'add-nodes', count: 1, at: '1d', every: '7d' }];
    const played = await scenarioOf({ cluster: SIZED, duration: '8d', faults, variants: { a: { duration: '16d' } } });
    expect(played.faults.flatMap(({ target }) => target)).toEqual(['data-10', 'data-11', 'data-12']);
  });

  it('lets a load send only in its turns', async () => {
    const traffic = { rate: 100, at: '1s', duration: '2s', every: '4s' };
    const plan = await trafficOf(ROOT, await variantOf({ duration: '10s', traffic }), 1);
    const kernel = new Kernel('1');
    const source = plan.loads((purpose) => kernel.stream(purpose))[0]?.source;
    const seconds = new Set();
    for (let request = source?.next(); request; request = source?.next()) seconds.add(Math.floor(request.atMs / 1_000));
    expect([[...seconds], plan.expectedRequests]).toEqual([[1, 2, 5, 6, 9], 500]);
  });

  it('stores what each turn of a load inserts in a long run', async () => {
    const backup = { rate: 10, sizes: 1e6, mix: { insert: 1 }, at: '2h', duration: '1h', every: '1d' };
    const traffic = { loads: { web: { rate: 5 }, backup } };
    const { addedBytes = 0 } = await movesOf({ cluster: SIZED, duration: '3d', traffic });
    expect(addedBytes / (3 * 3_600 * 10 * 1e6)).toBeCloseTo(3, 2);
  });

  it.each([
    ['1h', 'late-phases'],
    ['3d', undefined],
  ])('leaves a repair unjudged if it outlasts the repeats: %s', async (duration, notPlayed) => {
    const slow = { kind: 'slow-disk', target: 'data-1', factor: 2, at: '2s', duration: '1s', every: '1h' };
    const faults = [CRASH, duration === '1h' ? slow : { ...slow, every: '2d' }];
    const traffic = { rate: 1, keys: { count: 10 } };
    const draft = { cluster: SIZED, traffic, duration, faults, slo: { timeToFullRedundancyMs: '9d' } };
    expect((await playScenario(draft)).figures['timeToFullRedundancyMs']?.notPlayed).toBe(notPlayed);
  });

  it.each([
    [{ faults: [{ ...restart, every: 'daily' }] }, 'faults.0.every: found "daily"'],
    [{ faults: [{ ...restart, every: '1d' }] }, 'repeats end with the scenario, after 30 s'],
    [{ faults: [{ ...restart, duration: '5s' }] }, 'at least its own duration, 5 s'],
    [{ faults: [restart], duration: '4002s' }, '1001 times'],
    [{ faults: [{ ...CRASH, every: '4s' }] }, 'a fault that never ends'],
    [{ faults: [{ ...CRASH, kind: 'disk-stalls', stallMs: 9, every: '4s' }] }, 'write `everyMs`'],
    [{ traffic: { rate: 5, every: '4s' } }, 'a load that never ends'],
    [{ traffic: { rate: 5, every: 2, duration: 1 } }, 'traffic.every: found 2 ms, which is 15000 times'],
  ])('is refused in %j', async (fields, message) => {
    await expect(load(fields)).rejects.toThrow(message);
  });
});

describe('stored bytes without a size of disks', () => {
  it('are repaired as on real disks, but give no fill', async () => {
    const assumed = await movesOf({ cluster: UNSIZED, faults: [CRASH] });
    const sized = await movesOf({ cluster: SIZED, faults: [CRASH] });
    expect(assumed.timeToFullRedundancyMs).toEqual(sized.timeToFullRedundancyMs);
    expect([assumed.fullestDisk.value, assumed.peakDiskFill.value, assumed.peak]).toEqual([null, null, undefined]);
    expect(assumed.assumed.diskBytes).toBe(130 * TB);
  });

  it('stop no repair, however much the data grows', async () => {
    const traffic = { rate: 4, sizes: 1e6, mix: { insert: 1 } };
    const draft = { cluster: { ...UNSIZED, stored: TB }, duration: '60d', traffic, faults: [{ ...CRASH, at: '50d' }] };
    const { obstacle, repairedBytes = 0 } = await movesOf(draft);
    expect([obstacle, repairedBytes > 4 * TB]).toEqual([undefined, true]);
  });

  it('keep the default disks where they fit, also in a search for fewer nodes', async () => {
    const cluster = { ...UNSIZED, stored: '288GiB' };
    expect((await movesOf({ cluster })).fullestDisk.value).toBeGreaterThan(0.5);
    expect(sameDataOn(3, await scenarioOf({ cluster }))).toEqual({ 'cluster.data.disk.capacity': '64GiB' });
    expect(sameDataOn(6, await scenarioOf({ cluster }))).toEqual({});
  });

  it.each([{ rebalancer: 'threshold' }, { cluster: { stored: '500GiB' } }, { cluster: SIZED }])(
    'are refused beside %j',
    async (b) => {
      await expect(warningsOf({ cluster: UNSIZED, variants: { a: {}, b } })).rejects.toThrow('disk.capacity: missing');
    },
  );
});

describe('a true number of objects', () => {
  const keys = { count: 500e6 };

  it('is played by a long run, whose advice stays playable', async () => {
    const backup = { rate: 5, keys, salt: 4, at: '1h', duration: '1h', every: '2h' };
    const traffic = { loads: { web: { rate: 5, keys }, backup } };
    const draft = { cluster: SIZED, duration: '2h', traffic, faults: [CRASH], slo: { getP99Ms: '1s' } };
    await warningsOf(draft);
    const { figures, longRun } = await playScenario(draft);
    expect(figures['availability']?.value).toBe(1);
    expect(figures['getP50Ms']?.value).toBeGreaterThan(4);
    // The repair outlasts the scenario, so the next backup would meet it.
    expect([Number(longRun?.servedMs) > 3 * HOUR_MS, figures['getP99Ms']?.notPlayed]).toEqual([true, 'late-phases']);
    const ordinary = await scenarioOf(draft, ...(longRun?.asOrdinaryRun ?? []));
    expect(ordinary).toHaveProperty('traffic.loads.web.keys.count', 100_000);
  });

  it.each([
    [DRAFT.cluster, /\d: traffic.keys.count: found/],
    [DRAFT.cluster, 'A long run (cluster.stored) takes any number'],
    [{ ...SIZED, client: { cacheBytes: 1e6 } }, 'With caches, every key is stored'],
  ])('is refused on %j', async (cluster, message) => {
    await expect(load({ cluster, traffic: { rate: 5, keys } })).rejects.toThrow(message);
  });

  it('takes no pass over the keys to fit a list of outages into a long run', async () => {
    const faults = [{ kind: 'failure-log', file: join(ROOT, 'scenarios/examples/outages.csv'), timeScale: 'fit' }];
    expect((await scenarioOf({ cluster: SIZED, traffic: { rate: 5, keys }, faults })).outages).toBeDefined();
  });

  it('is refused for a closed loop', async () => {
    const traffic = { arrivals: { kind: 'closed-loop', users: 4, thinkTime: '1s' }, keys };
    await expect(load({ cluster: SIZED, traffic })).rejects.toThrow('With a closed loop, every key is stored');
  });

  it.each([{}, { salt: 3 }, { keys: { count: 700, names: 'sequential', prefix: '7' } }])(
    'needs no pass over all keys to select some, with %j',
    async (fields) => {
      const plan = await trafficOf(ROOT, await variantOf({ traffic: { rate: 5, ...fields } }), 1);
      const all = [...plan.keySpace];
      const some = all.filter((_, i) => i % 7 === 5);
      const wanted = new Set(['other', 'object/10/10000', ...some.map(({ key }) => key).reverse()]);
      expect([...plan.selectObjects(wanted, 2)]).toEqual([...all.slice(0, 2), ...some]);
    },
  );
});

describe('the setup', () => {
  const puts = { rate: 20, sizes: 1e6, mix: { get: 1, put: 1 } };
  const large = { ...SIZED, data: { ...SIZED.data, count: 24 } };

  it('gives the objects beside the raw volume', async () => {
    const setups = [await setupOf({ cluster: SIZED }), await setupOf({ cluster: { ...SIZED, code: '4+2' } })];
    expect(setupLine(setups).text).toContain('20 TB to 40 TB of objects (60 TB raw)');
  });

  it.each([
    ['keys', 10_000, {}],
    ['keys', undefined, { traffic: { rate: 5, workload: 'ycsb-a' } }],
    ['processCrashes', 1, { faults: [CRASH] }],
    ['processCrashes', undefined, { faults: [{ ...CRASH, mode: 'process' }] }],
    ['processCrashes', undefined, { cluster: SIZED, faults: [CRASH] }],
    ['processCrashes', 1, { cluster: SIZED, faults: [CRASH], slo: { worstAvailability: '99%' } }],
    ['processCrashes', 1, { cluster: SIZED, faults: [{ ...CRASH, target: 'zone:a' }] }],
    ['processCrashes', 2, { cluster: SIZED, faults: [CRASH, { ...CRASH, target: 'data-4' }] }],
    ['overwrittenBytes', 864e9, { cluster: SIZED, duration: '1d', traffic: puts }],
    ['overwrittenBytes', undefined, { cluster: SIZED, duration: '1h', traffic: puts }],
    [
      'overwrittenBytes',
      undefined,
      { cluster: SIZED, duration: '1d', traffic: { ...puts, mix: { put: 9, insert: 1 } } },
    ],
    ['overwrittenKeys', 10_000, { cluster: SIZED, traffic: puts, faults: [{ ...CRASH, duration: '1s' }] }],
    ['overwrittenKeys', undefined, { cluster: SIZED, faults: [{ ...CRASH, duration: '1s' }] }],
    ['overwrittenKeys', undefined, { cluster: SIZED, duration: '1d', traffic: puts, faults: [CRASH] }],
    ['partitions', 256, { cluster: SIZED }],
    ['partitions', undefined, { cluster: { ...large, partitions: 256 } }],
    ['diskBytes', 64 * 2 ** 30, { cluster: { ...UNSIZED, stored: '50%' } }],
    ['diskBytes', undefined, { cluster: SIZED }],
  ])('has the default %s: %s in %j', async (part, value, fields) => {
    expect(Reflect.get((await setupOf(fields)).defaults, part)).toBe(value);
  });

  it('says that a node which returns copies only the default keys', async () => {
    const setup = await setupOf({ cluster: SIZED, traffic: puts, faults: [{ ...CRASH, duration: '1s' }] });
    expect(setupLine([setup]).text).toMatch(
      /copies, skewed keys.*puts only overwrite 10.000 keys \(set traffic.keys.count/,
    );
  });

  it('gives the users of a closed loop that only one variant has', async () => {
    const closed = await setupOf({ traffic: { arrivals: { kind: 'closed-loop', users: 4, thinkTime: '1s' } } });
    expect(setupLine([await setupOf({}), closed]).text).toContain('4 users in a closed loop');
  });

  it('keeps what decides, within three lines', async () => {
    const cluster = { ...UNSIZED, data: { count: 24 } };
    const draft = { cluster, duration: '30d', traffic: puts, faults: [CRASH], slo: { failed: '1%' } };
    const { text } = setupLine([await setupOf(draft)]);
    expect(text).toMatch(/20 TB of objects.*50 TB disks are assumed.*insert.*mode: machine/);
    expect(text.length).toBeLessThanOrEqual(3 * 90);
  });
});

it.each([
  [{ slo: { errorRate: '0.1%' } }, 'write `availability: 99.9%`'],
  [{ slo: { failureRate: { max: 0.07 } } }, 'write `availability: 93%`'],
  [{ traffic: { tenants: { web: { rate: 5 } } } }, 'write `loads: { web: { rate: 5 } }`'],
  [{ variants: { a: { cluster: { hedgeAfter: '40ms' } } } }, 'cluster.client.hedge'],
  [{ faults: [{ ...CRASH, kind: 'add-nodes', disk: 'ssd' }] }, 'cluster.data.groups'],
  [{ cluster: { data: { count: 9, overrides: [{ target: 'data-1' }] } } }, '`overrides: { data-13: {'],
  [{ traffic: { rate: 5, tenants: 3 } }, 'each tenant is a load'],
  [{ traffic: { loads: { web: { rate: 5, slo: { getP99Ms: 50 } } } } }, '`slo: { web.getP99Ms: 50 }` at the top'],
  [{ traffic: { loads: { web: { rate: 5, limit: 4 } } } }, 'maxInFlightPerClient'],
  [{ cluster: { ...DRAFT.cluster, balancer: ['random', 'maglev'] } }, '`--balancers random,maglev`'],
])('leads on from the wrong guess %j', async (fields, hint) => {
  await expect(load(fields)).rejects.toThrow(hint);
});

it.each([
  [{}, /^Every objective is met$/],
  [{ popularity: { kind: 'zipf', exponent: 0.99 } }, /key/],
])('leads with a hot key beside met objectives only if its skew is written: %j', async (skew, headline) => {
  const traffic = { rate: 1_500, keys: { count: 100, ...skew } };
  const records = [
    await playScenario({ cluster: { data: { count: 24 } }, duration: '5s', traffic, slo: { getP99Ms: '1s' } }),
  ];
  expect(answerComparison({ comparison: comparisonOf(records, 'default'), records }).headline).toMatch(headline);
});
