import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UserError } from '../../base/errors.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { layOutClusterNodes, machineSpecOfNode } from '../cluster/components.ts';
import { initialState, MisfitError } from '../long-run/start/start.ts';
import { clusterAtMoment } from '../long-run/windows/staging.ts';
import { isLongRun } from '../real-size.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import { overrides } from './file/override.ts';
import { lint } from './lint/lint.ts';
import { checkIntendedInput } from './lint/refusals.ts';
import { loadScenario, resolveVariant } from './load.ts';
import { allSettings } from './reference/settings.ts';
import { applySettings } from './variant.ts';

const GB = 1e9;
const FIXED = { kind: 'fixed', meanMs: 0.7 };

/** For each setting of a machine, a value that no scenario below has. */
const OF_MACHINES = {
  'cpu.cores': 7,
  'cpu.speed': 0.7,
  'cpu.costs': { default: FIXED },
  'cpu.batched': 0.7,
  'cpu.coolingMs': 7,
  'cpu.send': FIXED,
  'cpu.timer': FIXED,
  'cpu.stalls': { everyMs: 700, length: FIXED, whileBusy: true },
  'disk.kind': 'nvme',
  'disk.capacity': 1_700 * GB,
  'disk.used': 170 * GB,
  'disk.seek': 7,
  'disk.append': 7,
  'disk.bandwidthPerS': 77e6,
  'disk.sync': 7,
  'disk.queueDepth': 7,
  'disk.serialWrites': true,
  cacheBytes: 7e6,
  cachePolicy: 'segmented-lru',
  cacheMaxObjectBytes: 7e5,
  cacheCoalescesMisses: false,
  cacheSurvivesRestart: true,
  weight: 7,
};
const OF_ALL = { ...OF_MACHINES, count: 7, standby: 1, hosts: 7, disksPerHost: 2 };
const OF_GROUP = { ...OF_MACHINES, hosts: 7, disksPerHost: 7, standby: true, zone: 'seventh', rack: 'seventh' };
const OF_ONE = {
  ...OF_MACHINES,
  name: 'seventh',
  zone: 'seventh',
  rack: 'seventh',
  host: 'seventh',
  group: 'seventh',
  otherBytes: 70 * GB,
  'listed.class': 'nvme',
  'listed.disks': 7,
  'listed.state': 'down',
};
const below = (group: string, values: object) =>
  Object.entries(values).map(([field, value]) => ({ path: `${group}.${field}`, value }));
const SETTINGS = [...below('cluster.data', OF_ALL), ...below('cluster.data.overrides.data-2', OF_ONE)];
const GROUP_SETTINGS = below('cluster.data.groups.new', OF_GROUP);

const folder = folderForFile();
const rows = [1, 2, 3, 4, 5, 6].map((n) => `d${n},h${n},${1_000 * GB},${300 * GB}`);
writeFileSync(join(folder, 'disks.csv'), ['name,host,capacity,used', ...rows].join('\n'));

const WRITTEN = { data: { count: 6, disk: { capacity: 1_000 * GB } } };
const IMPORTED = { import: 'disks.csv' };
const CLUSTERS = {
  'an ordinary run of a written cluster': WRITTEN,
  'a long run of a written cluster': { ...WRITTEN, stored: 1_800 * GB },
  'an ordinary run of an imported cluster': { ...IMPORTED, stored: 'none' },
  'a long run of an imported cluster': { ...IMPORTED, stored: 'imported' },
  'a long run of an imported cluster with a stated volume': { ...IMPORTED, stored: 1_800 * GB },
};

const GROUPS = { data: { disk: { capacity: 1_000 * GB }, groups: { old: { hosts: 4 }, new: { hosts: 2 } } } };
const CASES = [
  ...Object.entries(CLUSTERS).map(([name, cluster]) => [name, cluster, SETTINGS] as const),
  ['an ordinary run of groups', GROUPS, GROUP_SETTINGS],
  ['a long run of groups', { ...GROUPS, stored: 1_800 * GB }, GROUP_SETTINGS],
] as const;

type Setting = (typeof SETTINGS)[number];
type Place = 'the file' | 'a variant' | '--set';

/** Loads a scenario that has the settings in one place, and gives its variant and its notes. */
async function load(cluster: object, place: Place, settings: readonly Setting[]) {
  const values = Object.fromEntries(settings.map(({ path, value }) => [path, value]));
  const plain = { duration: '1s', cluster: { partitions: 64, ...cluster }, traffic: { rate: 20, keys: { count: 9 } } };
  const variants = { only: { set: place === 'a variant' ? values : {} } };
  const file = join(folder, 'scenario.json');
  writeFileSync(file, JSON.stringify(applySettings({ ...plain, variants }, place === 'the file' ? settings : [])));
  const loaded = await loadScenario(folder, file, overrides('--set', place === '--set' ? values : {}));
  await checkIntendedInput(folder, file, loaded, ['only']);
  const { warnings } = await lint(folder, loaded, ['only']);
  return { scenario: resolveVariant(loaded, 'only').scenario, notices: warnings.map(({ notice }) => notice) };
}

/** The data nodes as the engine builds them. A long run has its flows, and the real store in its windows. */
function playedNodes(scenario: TrialScenario): unknown {
  const machinesOf = (cluster: TrialScenario['cluster']) =>
    layOutClusterNodes(cluster).map((node) => {
      const { name, host, group } = cluster.data.overrides[node.id] ?? {};
      return { ...node, name, host, group, ...machineSpecOfNode(node, cluster) };
    });
  if (!isLongRun(scenario)) return [scenario.faults, machinesOf(scenario.cluster)];
  const { disks, owners, usedBytes } = initialState(scenario.cluster, 1);
  const flows = disks.map(({ id, standby, otherBytes, spec }) => [
    standby,
    otherBytes,
    spec.capacityBytes,
    usedBytes.get(id),
  ]);
  const inWindows = machinesOf(clusterAtMoment(scenario.cluster, { owners, down: [], transfers: [] } as never));
  return [scenario.faults, flows, inWindows];
}

it('tries every setting of data nodes that the schema has', () => {
  const tried = [...SETTINGS, ...GROUP_SETTINGS].map(({ path }) => `${path.replace(/data-2|new/, '*')}.`);
  const isTried = (path: string) => tried.some((each) => each.startsWith(`${path}.`) || `${path}.`.startsWith(each));
  const paths = allSettings().map(({ path }) => path);
  expect(paths.filter((path) => path.startsWith('cluster.data.') && !isTried(path))).toEqual([]);
});

describe.each(CASES)('%s', (_, cluster, settings) => {
  it.each<Place>(['the file', 'a variant', '--set'])('plays, refuses or notes each setting in %s', async (place) => {
    const before = JSON.stringify(playedNodes((await load(cluster, place, [])).scenario));
    const dropped: string[] = [];
    for (const setting of settings) {
      try {
        const { scenario, notices } = await load(cluster, place, [setting]);
        const isNoted = notices.some(({ facts }) => 'setting' in facts && facts.setting === setting.path);
        if (!isNoted && JSON.stringify(playedNodes(scenario)) === before) dropped.push(setting.path);
      } catch (error) {
        const isRefused = error instanceof UserError && error.message.includes(setting.path);
        if (!isRefused && !(error instanceof MisfitError)) throw error;
      }
    }
    expect(dropped).toEqual([]);
  });
});

describe('a stated volume', () => {
  const usedBytesOf = async (cluster: object, values: object) => {
    const { scenario } = await load({ ...cluster, stored: 1_800 * GB }, 'the file', below('cluster.data', values));
    return [...initialState(scenario.cluster, 1).usedBytes.values()];
  };

  it.each([
    ['all written disks', WRITTEN, { 'disk.used': 400 * GB }, 2_400],
    ['one written disk', WRITTEN, { 'overrides.data-2.disk.used': 400 * GB }, 400],
    ['a written disk, as otherBytes', WRITTEN, { 'overrides.data-2.otherBytes': 400 * GB }, 400],
    ['an imported disk', IMPORTED, { 'overrides.data-2.otherBytes': 100 * GB }, 100],
  ])('lies beside other data on %s', async (_, cluster, values, otherGB) => {
    const total = (await usedBytesOf(cluster, values)).reduce((sum, bytes) => sum + bytes);
    expect(total / GB).toBeCloseTo(1_800 + otherGB, 3);
  });

  it('leaves a disk below the limit that other data has nearly filled', async () => {
    const [, second] = await usedBytesOf(WRITTEN, { 'overrides.data-2.disk.used': 800 * GB });
    expect(second).toBeLessThanOrEqual(850 * GB);
  });

  it('is refused if it does not fit beside other data', async () => {
    await expect(usedBytesOf(WRITTEN, { 'disk.used': 800 * GB })).rejects.toThrow(/1.2 TB beside 4.8 TB of other data/);
  });
});

describe('a capacity for all disks of an imported cluster', () => {
  const all = { path: 'cluster.data.disk.capacity', value: '2TiB' };
  const one = { path: 'cluster.data.overrides.data-2.disk.capacity', value: 500 * GB };

  it.each<Place>(['a variant', '--set'])('resizes them from %s, except one that has its own', async (place) => {
    const { scenario, notices } = await load(IMPORTED, place, [all, one]);
    const capacities = Object.values(scenario.cluster.data.overrides).map(({ disk }) => disk?.capacity);
    expect(capacities).toEqual([2 ** 41, 500 * GB, 2 ** 41, 2 ** 41, 2 ** 41, 2 ** 41]);
    expect(notices.filter(({ facts }) => 'setting' in facts)).toEqual([]);
  });

  it('gets a note in the file, where it sizes only nodes that join', async () => {
    const { notices } = await load(IMPORTED, 'the file', [all]);
    expect(notices).toContainEqual(
      expect.objectContaining({ kind: 'replaced-by-listing', facts: { setting: all.path } }),
    );
  });
});
