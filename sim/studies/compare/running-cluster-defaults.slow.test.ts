import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withScenarioFile } from '../../experiment/long-run/testdata/runs.ts';
import { plannedTrials } from '../../experiment/runner/batch-plan.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { loadWithClusterDefaults } from '../../experiment/scenario/with-defaults.ts';
import { HOME } from '../../installation.ts';
import { withSetArguments } from '../changed-variant.ts';
import { planComparison } from './plan.ts';

const WAIT = 'cluster.settings.metadata.replaceAfterMs';
const GUARD = 'cluster.settings.metadata.zoneGuard';
const MEMBERS = 'cluster.metadata.count';
const GATEWAYS = 'cluster.gateways.count';
const KEYS = 'traffic.keys.count';
const EVEN = 'traffic.keys.popularity';

const short = (cluster = {}, fields = {}) => ({
  duration: '10s',
  traffic: { rate: 5, keys: { count: 20 } },
  ...fields,
  cluster: { data: { count: 6 }, ...cluster },
});
const disks = (count: number) => ({ count, disk: { kind: 'nvme', capacity: '1TB' } });
/** Holds 1 TB of objects. */
const long = (cluster = {}, fields = {}) =>
  short({ data: disks(8), stored: '3TB', ...cluster }, { traffic: { rate: 2, sizes: '1MB' }, ...fields });
const traffic = (changes: object) => ({ traffic: { rate: 2, sizes: '1MB', ...changes } });
const fault = (target: unknown, changes = {}) => ({ faults: [{ kind: 'crash', target, at: '5s', ...changes }] });
const imported = (file: string) => ({
  import: join(HOME, 'sim/topology/testdata', file),
  data: undefined,
  stored: 'imported',
});

function plan(scenario: object, variants?: string[]) {
  return withScenarioFile(scenario, (file) =>
    planComparison(HOME, file, { set: [], cache: false, out: '', ...(variants && { variants }) }),
  );
}

/** Each case lists the values that all variants get. `undefined` stands for a default that is not chosen. */
it.each<[string, object, Record<string, unknown>]>([
  ['an event', short({ rebalancer: 'optimal' }, fault('data-1')), { 'cluster.start': 'settled' }],
  ['no event', short({ rebalancer: 'optimal' }), { 'cluster.start': undefined }],
  [
    'an event in one variant',
    short({ rebalancer: 'optimal' }, { variants: { calm: {}, struck: { set: fault('data-1') } } }),
    { 'cluster.start': 'settled' },
  ],
  [
    'a written start',
    short({ rebalancer: 'optimal', start: 'placed' }, fault('data-1')),
    { 'cluster.start': undefined },
  ],
  [
    'listed bytes',
    long({ ...imported('dfsadmin-report.txt'), rebalancer: 'optimal' }, fault('data-1')),
    { 'cluster.start': undefined },
  ],
  ['100 disks', short({ data: { count: 100 } }), { 'cluster.partitions': 512 }],
  ['60 disks at real size', long({ data: disks(60) }), { 'cluster.partitions': 2_048 }],
  ['standby disks', long({ data: { ...disks(8), standby: 52 } }), { 'cluster.partitions': undefined }],
  ['a sweep of disks', long({}, { sweep: { 'cluster.data.count': [8, 60] } }), { 'cluster.partitions': 2_048 }],
  ['a lost node', short({}, fault('data-1')), { [MEMBERS]: undefined, [GATEWAYS]: undefined }],
  ['a lost leader', short({}, fault('leader')), { [MEMBERS]: 3, [GATEWAYS]: undefined }],
  [
    'a restart of all servers',
    short({}, fault('servers', { kind: 'rolling-restart', duration: '4s', downMs: 100 })),
    { [MEMBERS]: 3 },
  ],
  ['a lost zone', short({}, fault('zone:a')), { [MEMBERS]: 3, [GATEWAYS]: 3, 'cluster.metadata.racks': undefined }],
  ['a drained zone', short({ zones: 4 }, fault('zone:a', { kind: 'drain' })), { [MEMBERS]: undefined }],
  [
    'slow disks in a zone',
    short({}, fault('zone:a', { kind: 'slow-disk', factor: 2 })),
    { [MEMBERS]: 3, [GATEWAYS]: undefined },
  ],
  ['a lost rack', short({ racksPerZone: 2 }, fault('rack:a/r2')), { [MEMBERS]: 3, [GATEWAYS]: 6 }],
  [
    'the first of two zones',
    short({ zones: 2 }, fault('zone:a')),
    { [MEMBERS]: 3, 'cluster.metadata.racks': ['a/r1', 'b/r1', 'b/r1'] },
  ],
  [
    'two of six racks',
    short({ zones: 1, racksPerZone: 6 }, fault(['rack:r1', 'rack:r2'])),
    { [GATEWAYS]: 6, 'cluster.metadata.racks': ['a/r1', 'a/r3', 'a/r4'] },
  ],
  ['two of three zones', short({}, fault(['zone:a', 'zone:b'])), { [MEMBERS]: 3, 'cluster.metadata.racks': undefined }],
  [
    'racks that groups name',
    short(
      { data: { groups: { x: { hosts: 2, rack: 'x1' }, y: { hosts: 2, rack: 'y1' }, z: { hosts: 2, rack: 'z1' } } } },
      fault('rack:x1'),
    ),
    { [GATEWAYS]: 3, 'cluster.gateways.racks': ['a/x1', 'a/y1', 'a/z1'] },
  ],
  [
    'racks that only the variants write',
    short({ data: { hosts: 6 } }, { ...fault('rack:a/r1'), sweep: { 'cluster.racksPerZone': [3, 4] } }),
    { [GATEWAYS]: 4 },
  ],
  [
    'written services',
    short({ metadata: { count: 1 }, gateways: { count: 1 } }, fault('zone:a')),
    { [MEMBERS]: undefined, [GATEWAYS]: undefined },
  ],
  ['an ordinary run', short({}, traffic({})), { [KEYS]: undefined, [EVEN]: undefined, [WAIT]: undefined }],
  ['a long run', long(), { [KEYS]: 1e6, [EVEN]: { kind: 'uniform' }, [WAIT]: undefined, [GATEWAYS]: undefined }],
  ['an outage in a long run', long({}, fault('data-1')), { [WAIT]: 600_000 }],
  ['tiny objects', long({}, traffic({ sizes: 10 })), { [KEYS]: 1e9 }],
  [
    'a written skew',
    long({}, traffic({ keys: { popularity: { kind: 'zipf', exponent: 1 } } })),
    { [KEYS]: 1e6, [EVEN]: undefined },
  ],
  ['a drift', long({}, traffic({ keys: { drift: '1s' } })), { [KEYS]: undefined, [EVEN]: undefined }],
  ['a hotter key', long({}, traffic({ hottestKeyFactor: 2 })), { [KEYS]: undefined, [EVEN]: undefined }],
  ['a workload', long({}, traffic({ workload: 'ycsb-a' })), { [KEYS]: undefined, [EVEN]: undefined }],
  [
    'a cache in one variant',
    long({}, { variants: { plain: {}, cached: { set: { 'cluster.client.cacheBytes': 1e6 } } } }),
    { [KEYS]: undefined, [EVEN]: { kind: 'uniform' } },
  ],
  [
    'two loads',
    long({}, { traffic: { loads: { small: { rate: 1, sizes: '100kB' }, large: { rate: 1, sizes: '1MB' } } } }),
    { 'traffic.loads.small.keys.count': 5e6, 'traffic.loads.large.keys.count': 5e5 },
  ],
  [
    'slow detection',
    long({ settings: { metadata: { downAfterMs: 400_000 } } }, fault('data-1')),
    { [WAIT]: undefined },
  ],
  ['HDFS', long(imported('dfsadmin-report.txt'), fault('data-1')), { [WAIT]: 630_000 }],
  ['Cassandra', long(imported('nodetool-status.txt'), fault('data-1')), { [WAIT]: 86_400_000 }],
  ['one of four zones lost for good', long({ zones: 4 }, fault('zone:b')), { [`${GUARD}.wholeZone`]: true }],
  ['that zone as its nodes', long({ zones: 4 }, fault(['data-2', 'data-6'])), { [`${GUARD}.wholeZone`]: true }],
  ['half of that zone', long({ zones: 4 }, fault('data-2')), { [`${GUARD}.wholeZone`]: undefined }],
  [
    'a zone that returns',
    long({ zones: 4 }, fault('zone:b', { duration: '1s' })),
    { [`${GUARD}.wholeZone`]: undefined },
  ],
  ['one of three zones', long({}, fault('zone:b')), { [`${GUARD}.wholeZone`]: undefined }],
  [
    'a code that fits the other zones',
    long({ zones: 4, code: '4+2', data: disks(12) }, fault('zone:b')),
    { [`${GUARD}.wholeZone`]: true },
  ],
  [
    'links that two gateways would fill',
    long({ network: { bandwidthPerS: '10MB/s' } }, traffic({ rate: 20 })),
    { [GATEWAYS]: expect.toSatisfy((count) => count >= 5 && count <= 8) },
  ],
  [
    'a closed loop',
    long({}, { traffic: { sizes: '4MB', arrivals: { kind: 'closed-loop', users: 6, thinkTime: '1ms' } } }),
    { [GATEWAYS]: 6, [KEYS]: undefined },
  ],
  [
    'such links in an ordinary run',
    short({ network: { bandwidthPerS: '10MB/s' } }, traffic({ rate: 20, keys: { count: 9 } })),
    { [GATEWAYS]: undefined },
  ],
])('chooses the defaults for %s', async (_what, scenario, expected) => {
  const { loaded, variants, defaults } = await plan(scenario);
  for (const name of variants) {
    const variant = resolveVariant(loaded, name);
    for (const [path, value] of Object.entries(expected)) {
      expect(variant.unwritten?.chosen[path], `${path} of ${JSON.stringify(defaults)}`).toEqual(value);
      if (value !== undefined) expect(variant.scenario).toHaveProperty(path, value);
    }
  }
});

const chosenIn = async (scenario: object, path: string) => {
  const { loaded, variants } = await plan(scenario);
  return variants.map((name) => resolveVariant(loaded, name).unwritten?.chosen[path]);
};

it('keeps the quorum outside the zone that each variant loses', async () => {
  const variants = { a: { set: fault('zone:a') }, b: { set: fault('zone:b') } };
  expect(await chosenIn(short({ zones: 2 }, { variants }), 'cluster.metadata.racks')).toEqual([
    ['a/r1', 'b/r1', 'b/r1'],
    undefined,
  ]);
});

it('gives up a lost zone only in the variants that can keep the copies apart', async () => {
  const swept = long({}, { ...fault('zone:b'), sweep: { 'cluster.zones': [3, 4] } });
  expect(await chosenIn(swept, `${GUARD}.wholeZone`)).toEqual([undefined, true]);
});

it('counts a zone that joins among those that keep the copies apart', async () => {
  const groups = { old: { hosts: 6 }, new: { hosts: 2, zone: 'd', standby: true } };
  const faults = [...fault('zone:a').faults, { kind: 'add-nodes', target: 'group:new', at: '6s' }];
  const scenario = long({ zones: 3, data: { groups, disk: { capacity: '1TB' } } }, { faults });
  expect(await chosenIn(scenario, `${GUARD}.wholeZone`)).toEqual([true]);
});

it('weighs a disk that joins an imported cluster by its capacity', async () => {
  const overrides = { 'data-25': { disk: { capacity: '2TB' } }, 'data-26': { disk: { capacity: '20TB' } } };
  const cluster = { import: join(HOME, 'scenarios/examples/small-24'), stored: 'imported', data: { overrides } };
  const { loaded } = await plan(long(cluster, { faults: [{ kind: 'add-nodes', count: 3, at: '1s' }] }));
  const nodes = resolveVariant(loaded, 'default').scenario.cluster.data.overrides;
  // Ceph's weights count in TiB.
  expect(['data-25', 'data-26', 'data-27'].map((id) => nodes[id]?.weight)).toEqual([
    expect.closeTo(1.82, 1),
    expect.closeTo(18.2, 0),
    undefined,
  ]);
});

it('tries a remedy with the defaults that its command will get', async () => {
  await withScenarioFile(short({}, fault('data-1')), async (file) => {
    const planned = { root: HOME, ...(await planComparison(HOME, file, { set: [], cache: false, out: '' })) };
    const { loaded } = await withSetArguments(planned, ['cluster.rebalancer=optimal'], loadWithClusterDefaults);
    expect(resolveVariant(loaded, 'default').scenario.cluster.start).toBe('settled');
  });
});

const unlike = short(
  {},
  { variants: { small: {}, large: { set: { 'cluster.data.count': 100, ...fault('zone:a') } } } },
);

it('plays a variant alike whether or not its rivals run', async () => {
  const { cluster } = resolveVariant((await plan(unlike, ['small'])).loaded, 'small').scenario;
  expect(cluster).toMatchObject({ partitions: 512, metadata: { count: 3 }, gateways: { count: 3 } });
});

it('keeps the defaults in a replay without the fault, but not in its command', async () => {
  await withScenarioFile(short({}, fault('zone:a')), async (file) => {
    const planned = { root: HOME, ...(await planComparison(HOME, file, { set: [], cache: false, out: '' })) };
    const { loaded } = await withSetArguments(planned, ['faults=[]', `${GATEWAYS}=7`]);
    expect(resolveVariant(loaded, 'default').scenario.cluster).toMatchObject({
      metadata: { count: 3 },
      gateways: { count: 7 },
    });
    expect(plannedTrials(planned)[0]?.command).not.toContain('--set');
  });
});

it('refuses a settled start on listed bytes', async () => {
  await expect(plan(long({ ...imported('dfsadmin-report.txt'), start: 'settled' }))).rejects.toThrow(
    /cluster.start.*starts with its listed bytes/,
  );
});

it.each(['zone:a', 'zone:b', 'rack:r1'])(
  'refuses a fault on %s of hosts that stand in one by default',
  async (target) => {
    await expect(plan(short({ data: { hosts: 4 } }, fault(target)))).rejects.toThrow(
      /faults.0.target.*all hosts are in one/,
    );
  },
);

it('lets a variant write a setting whose default the others take, without a warning', async () => {
  const variants = { usual: {}, single: { set: { [MEMBERS]: 1 } } };
  const scenario = short({}, { ...fault('zone:a'), variants });
  expect(await chosenIn(scenario, MEMBERS)).toEqual([3, undefined]);
  expect((await plan(scenario)).warnings.map(({ notice }) => notice?.kind)).not.toContain('replaced-by-variant');
});

it('plays a trial that a duel saved as it was found', async () => {
  const saved = { name: 'failure', question: 'What fails on seed 3?', ...fault('zone:a') };
  expect((await plan(short({ rebalancer: 'optimal' }, saved))).defaults).toEqual([]);
});
