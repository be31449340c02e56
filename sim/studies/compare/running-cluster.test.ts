import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withScenarioFile } from '../../experiment/long-run/testdata/runs.ts';
import { plannedTrials } from '../../experiment/runner/batch-plan.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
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
