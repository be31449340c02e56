import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { partitionOf } from '../../algorithms/hashes/hash.ts';
import { type HotspotCause, type RunRecord, recordSchema } from '../../record/schema.ts';
import type { StoreEvent } from '../../store/events.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

type Cluster = Partial<ScenarioInput['cluster']>;
type Changes = Omit<Partial<ScenarioInput>, 'cluster'> & { readonly cluster?: Cluster };

const uniform = (count: number) => ({ count, popularity: { kind: 'uniform' } }) as const;
const reads = (rate: number) => ({ rate, keys: uniform(1_000) });
const hotSet = (keys: number) => ({ count: 1_000, popularity: { kind: 'hot-set', keys, share: 0.8 } }) as const;
const odd = (override: object): Cluster => ({
  data: { count: 9, disk: { seek: 16 }, overrides: { 'data-2': override } },
});
const slowDisk = (target: string, factor: number) => ({ kind: 'slow-disk', target, at: '1s', duration: '4s', factor });
const large = { name: 'n2', host: 'n2', weight: 5, disk: { capacity: '16TiB' } };
const single = { zones: ['a'], replication: 1, writeQuorum: 1 };

/** Nine nodes, each of which serves 61 reads a second. */
function play({ cluster, ...changes }: Changes, seed = 1): Promise<RunRecord> {
  const scenario = smallScenario({
    duration: '6s',
    fill: 'bulk',
    traffic: reads(220),
    ...changes,
    cluster: { data: { count: 9, disk: { seek: 16 } }, balancer: 'random', rebalancer: 'none', ...cluster },
  });
  return runTrial(trialOf(variantOf(scenario, 'only'), seed));
}

const hotNodes = ({ hotspots }: RunRecord) => hotspots.filter(({ subject }) => subject === 'node');

/** A tenant whose many keys all hash to one node. */
const tenantLog = join(folderForFile(), 'batch.csv');
const tenantKeys = Array.from({ length: 4_000 }, (_, i) => `batch/${i}`).filter(
  (key) => partitionOf(key, 256) % 9 === 0,
);
writeFileSync(
  tenantLog,
  ['time_ms,op,key,size', ...tenantKeys.map((key, i) => `${16 * i},get,${key},4096`)].join('\n'),
);

const PLANTED: [string, HotspotCause, Changes][] = [
  ['a key', { kind: 'key' }, { traffic: { rate: 240, keys: hotSet(0.001) } }],
  [
    'a key beside disks that are a little slow',
    { kind: 'key' },
    { traffic: { rate: 220, keys: hotSet(0.001) }, faults: [slowDisk('role:data', 1.2)] },
  ],
  [
    'a range',
    { kind: 'range', firstKey: 'object/0000000000' },
    {
      cluster: { keyLayout: 'ordered', placement: 'ranges' },
      traffic: { rate: 240, keys: { ...hotSet(0.02), names: 'sequential' } },
    },
  ],
  [
    'a tenant',
    { kind: 'tenant', tenant: 'batch' },
    {
      cluster: { ...single, placement: 'modulo', balancer: 'primary-first' },
      traffic: { loads: { users: reads(90), batch: { trace: tenantLog } } },
    },
  ],
  [
    'a tail under which nodes collapse',
    { kind: 'range' },
    {
      duration: '40s',
      cluster: {
        keyLayout: 'ordered',
        data: { count: 9, cpu: { costs: { 'block.add': { kind: 'fixed', meanMs: 60 } } } },
      },
      traffic: { rate: 45, keys: { count: 100, names: 'sequential' }, mix: { insert: 1 } },
    },
  ],
  ['a large disk', { kind: 'data' }, { cluster: { ...odd(large), ...single } }],
  [
    'a cold cache',
    { kind: 'cold-cache' },
    {
      cluster: {
        data: { count: 9, cacheBytes: '1GiB', disk: { seek: 16 } },
        settings: { gateway: { healthChecks: false } },
      },
      traffic: reads(900),
      faults: [{ kind: 'crash', target: 'data-2', at: '300ms', duration: '100ms' }],
    },
  ],
  [
    'a disk that turns slow behind a cache',
    { kind: 'slow-device' },
    {
      cluster: { data: { count: 9, cacheBytes: '10MiB', disk: { seek: 16 } } },
      traffic: { ...reads(400), sizes: { kind: 'fixed', bytes: '64KiB' } },
      faults: [slowDisk('data-2', 6)],
    },
  ],
  ['a disk that turns slow', { kind: 'slow-device' }, { faults: [slowDisk('data-2', 6)] }],
  ['a disk that is slow', { kind: 'slow-device' }, { cluster: odd({ disk: { seek: 80 } }) }],
  [
    'a repair',
    { kind: 'repair' },
    {
      duration: '8s',
      cluster: { data: { count: 9, disk: { bandwidthPerS: '20MiB' } } },
      traffic: { ...reads(30), sizes: { kind: 'fixed', bytes: '512KiB' } },
      faults: [{ kind: 'wipe-disk', target: 'data-2', at: '100ms', duration: '100ms' }],
    },
  ],
];

describe.each([1, 2])('hotspots on seed %i', (seed) => {
  const tags = seed === 1 ? [] : 'full';

  it.each(PLANTED)('have their cause in %s, and their harm', { tags }, async (_name, cause, changes) => {
    const record = recordSchema.parse(await play(changes, seed));
    const hot = hotNodes(record);
    expect(hot[0]?.cause).toMatchObject(cause);
    expect(new Set(hot.map((spot) => spot.cause?.kind)).size).toBe(1);
    // A node that is being refilled gets few reads: most harm is spread over its sources.
    const least = cause.kind === 'repair' ? 0 : 0.5;
    expect(sum(hot.map(({ harm }) => harm?.share ?? 0))).toSatisfy((share) => share > least && share < 1.001);
    expect(record.overloads).toBeUndefined();
  });

  it.each([100, 300, 470, 520])('are absent from an even load of %i reads a second', { tags }, async (rate) => {
    const record = await play(
      { cluster: { ...single, placement: 'modulo' }, traffic: { rate, keys: uniform(9_000) } },
      seed,
    );
    expect(record.hotspots).toEqual([]);
    if (rate < 400) expect(record.overloads).toBeUndefined();
  });
});

it('calls only the replicas of a steadily popular key hot, and only while they are busy', async () => {
  const keys = { count: 1_000, popularity: { kind: 'hot-set', keys: 0.001, share: 0.45 } } as const;
  const hot = hotNodes(await play({ duration: '20s', traffic: { rate: 240, keys } }));
  expect(new Set(hot.map(({ id }) => id)).size).toBe(3);
  for (const { cause, busy } of hot) expect([cause?.kind, Number(busy?.share) > 0.78]).toEqual(['key', true]);
});

it('calls saturation everywhere an overload, and names the tenant with the work, not the requests', async () => {
  const backup = { ...reads(100), sizes: { kind: 'fixed', bytes: '8MiB' } } as const;
  const { hotspots, overloads } = await play({
    cluster: { data: { count: 3 } },
    traffic: { loads: { users: reads(200), backup } },
  });
  expect(hotspots).toEqual([]);
  expect(overloads).toMatchObject([{ tenant: 'backup', endMs: 6_000, harm: { share: expect.closeTo(1, 1) } }]);
});

it('counts as harm what a watcher of the attempts counts, and ranks by it', async () => {
  const faults = [
    { ...slowDisk('data-2', 30), at: 0, duration: '3s' },
    { ...slowDisk('data-4', 30), at: '1s', duration: '9s' },
  ];
  const scenario = smallScenario({ duration: '8s', fill: 'bulk', traffic: reads(200), faults, hotspot: { slow: 100 } });
  const slow: string[] = [];
  let isOver = false;
  const record = await runTrial(trialOf(variantOf(scenario, 'only'), 1), {
    onStage(stage) {
      isOver ||= stage === 'settled';
    },
    onEvent(_node, traced) {
      const event = traced as StoreEvent;
      if (!isOver && event.kind === 'attempt' && event.latencyMs > 100) slow.push(event.backend);
    },
  });
  const shareOf = (id: string) => expect.closeTo(slow.filter((node) => node === id).length / slow.length, 1);
  expect(hotNodes(record).slice(0, 2)).toMatchObject(
    ['data-4', 'data-2'].map((id) => ({ id, harm: { share: shareOf(id) } })),
  );
});

it.each([
  ['speed', { disk: { queueDepth: 2 } }, 2],
  ['a weight that the user set', { weight: 3, disk: { queueDepth: 2 } }, 3],
  ['no imported size', large, 1],
])('lets the fair share of requests follow %s', async (_name, override, share) => {
  const { nodes } = await play({ duration: '1s', cluster: odd(override) });
  expect(nodes.filter(({ id }) => id === 'data-2').map((node) => node.loadWeight ?? node.weight)).toEqual([share]);
});

it.each([
  ['stay', false],
  ['return', true],
])('gives reads back to a restarted primary under %s: %s', async (primaries, isServing) => {
  const { nodes } = await play({
    duration: '20s',
    warmup: '17s',
    traffic: reads(60),
    cluster: { balancer: 'primary-first', rebalancer: 'placement-target', settings: { metadata: { primaries } } },
    faults: [{ kind: 'crash', target: 'data-1', at: 0, duration: '4s' }],
  });
  expect(nodes.find(({ id }) => id === 'data-1')?.total?.requests !== 0).toBe(isServing);
});

it('leaves a restarted gateway idle while connections last', async () => {
  const { figures } = await play({
    duration: '15s',
    warmup: '13s',
    traffic: reads(100),
    cluster: { clients: { count: 8 }, settings: { client: { connectionMs: 1e6 } } },
    faults: [{ kind: 'crash', target: 'gateway-1', at: 0, duration: '2s' }],
  });
  expect(figures['gatewayPeakToMean']?.value).toBe(2);
});
