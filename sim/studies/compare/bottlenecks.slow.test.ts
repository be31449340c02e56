import { describe, expect, it } from 'vitest';
import { formatNotice } from '../../../reports/answer/notices.ts';
import { answerComparison, findBusiestResources, hotspotTableRows } from '../../../reports/compare/answer.ts';
import { shownPanels } from '../../../reports/page/motion/playlist.ts';
import { selectReportContent } from '../../../reports/page/parts.ts';
import { comparisonOf } from '../../audit/in-process.ts';
import {
  busiestResourcePool,
  estimateUtilisation,
  refinedUtilisationEstimate,
} from '../../experiment/demand/demand.ts';
import { chooseReplayPace } from '../../experiment/demand/trace-pace.ts';
import { lint } from '../../experiment/scenario/lint/lint.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { applySettings, parseScenario } from '../../experiment/scenario/variant.ts';
import { runTrial, trafficOf } from '../../experiment/trial.ts';
import { ResourcesByNode } from '../../record/schema.ts';
import { ROOT, trialOf } from '../../testdata/trials.ts';
import { applicableChanges } from '../remedies/catalogue.ts';
import { variantConfigOf } from '../remedies/setup.ts';
import { upgradeFactorsOf } from '../remedies/upgrades.ts';

type Settings = Record<string, unknown>;

/** Clients move 20 MB/s, for which all hardware is ample. */
const AMPLE = {
  name: 'planted',
  question: 'What is full?',
  duration: '3s',
  fill: 'bulk',
  cluster: { data: { count: 6, disk: 'nvme' }, partitions: 64 },
  traffic: { rate: 200, sizes: 100_000, keys: { count: 300, popularity: { kind: 'uniform' } } },
  slo: { allP99Ms: { max: 250 } },
  variants: { only: {} },
};

function load(...all: Settings[]) {
  const raw = applySettings(
    AMPLE,
    all.flatMap(Object.entries).map(([path, value]) => ({ path, value })),
  );
  return { file: 'a test', scenario: parseScenario('a test', raw, []), raw, overrides: [] };
}

async function play(...settings: Settings[]) {
  const variant = resolveVariant(load(...settings), 'only');
  const record = await runTrial(trialOf(variant, 1));
  const input = { comparison: comparisonOf([record], 'only'), records: [record] };
  const answer = answerComparison(input);
  const lineOf = (label: string) => answer.lines.find((line) => line.label === label)?.text;
  return { variant, record, input, answer, where: lineOf('where'), setup: lineOf('setup') };
}

const links = (bytesPerS: number, data: number, gateways: number, clients: number) => ({
  'cluster.network.bandwidthPerS': bytesPerS,
  'cluster.data.count': data,
  'cluster.gateways.count': gateways,
  'cluster.clients.count': clients,
});
const slowCpu = (group: string, speed: number) => ({ [`cluster.${group}.cpu`]: { cores: 1, speed } });
const REPLY = { kind: 'fixed', meanMs: 20 };
const SLOW_CLIENTS = { 'cluster.clients.cpu.costs': { 'gateway.data': REPLY, 'gateway.stored': REPLY } };
const DISK = 'cluster.data.disk.bandwidthPerS';
const LOG_DISK = 'cluster.metadata.disk.bandwidthPerS';
const LINK = 'cluster.network.bandwidthPerS';
const UPLINK = 'cluster.network.rackUplinkPerS';
const TINY = { 'traffic.sizes': 1, 'traffic.rate': 1_000, 'cluster.partitions': 32 };

/** Reads use no disk of metadata, and no request uses the disk of a gateway or a client. */
const PLANTED: [role: string | null, resource: string, op: string, plant: Settings, cure: Settings, words: RegExp][] = [
  ['gateway', 'link', 'get', links(8e6, 9, 2, 9), { 'cluster.gateways.count': 9 }, /links of both gateways/],
  ['gateway', 'link', 'put', links(20e6, 9, 2, 9), { 'cluster.gateways.count': 9 }, /links of both gateways/],
  ['gateway', 'cpu', 'get', slowCpu('gateways', 0.003), { 'cluster.gateways.cpu.cores': 4 }, /processors of both gat/],
  ['gateway', 'cpu', 'put', slowCpu('gateways', 0.008), { 'cluster.gateways.cpu.cores': 4 }, /processors of both gat/],
  ['client', 'link', 'get', links(15e6, 9, 9, 1), { 'cluster.clients.count': 4 }, /link of client-1/],
  ['client', 'link', 'put', links(15e6, 9, 9, 1), { 'cluster.clients.count': 4 }, /link of client-1/],
  ['client', 'cpu', 'get', SLOW_CLIENTS, { 'cluster.clients.cpu.cores': 4 }, /processors of all 3 clients/],
  ['client', 'cpu', 'put', SLOW_CLIENTS, { 'cluster.clients.cpu.cores': 4 }, /processors of all 3 clients/],
  ['data', 'link', 'get', links(5e6, 3, 15, 15), { 'cluster.data.count': 15 }, /links of all 3 data nodes/],
  ['data', 'link', 'put', links(15e6, 3, 15, 15), { 'cluster.data.count': 15 }, /links of all 3 data nodes/],
  ['data', 'cpu', 'get', slowCpu('data', 0.005), { 'cluster.data.cpu.cores': 4 }, /data nodes.* processors/],
  ['data', 'cpu', 'put', slowCpu('data', 0.02), { 'cluster.data.cpu.cores': 4 }, /data nodes.* processors/],
  ['data', 'disk', 'get', { [DISK]: 2.5e6 }, { [DISK]: 10e6 }, /data nodes.* disks/],
  ['data', 'disk', 'put', { [DISK]: 7e6 }, { [DISK]: 30e6 }, /data nodes.* disks/],
  [
    'metadata',
    'cpu',
    'get',
    slowCpu('metadata', 0.003),
    { 'cluster.metadata.cpu.cores': 4 },
    /processor of metadata-1/,
  ],
  [
    'metadata',
    'cpu',
    'put',
    slowCpu('metadata', 0.006),
    { 'cluster.metadata.cpu.cores': 4 },
    /processor of metadata-1/,
  ],
  ['metadata', 'disk', 'put', { [LOG_DISK]: 30e3 }, { [LOG_DISK]: 500e3 }, /disk of metadata-1/],
  ['metadata', 'link', 'get', { ...links(110e3, 9, 12, 9), ...TINY }, { [LINK]: 1e6 }, /link of metadata-1/],
  ['metadata', 'link', 'put', { ...links(110e3, 9, 12, 9), ...TINY }, { [LINK]: 1e6 }, /link of metadata-1/],
  [null, 'uplink', 'get', { [UPLINK]: 7e6 }, { [UPLINK]: 30e6 }, /uplinks of .*racks/],
  [null, 'uplink', 'put', { [UPLINK]: 16e6 }, { [UPLINK]: 70e6 }, /uplinks of .*racks/],
];

describe('a planted bottleneck', () => {
  for (const [i, [role, resource, op, plant, cure, words]] of PLANTED.entries())
    it(`is named and cured: ${role ?? 'rack'}, ${resource}, ${op}`, { tags: i % 3 === 0 ? [] : 'full' }, async () => {
      const mix = { 'traffic.mix': { [op]: 1 } };
      const { variant, record, answer, where } = await play(plant, mix);
      expect(where).toMatch(words);
      expect(answer.scorecard.fitness.fit).toEqual([]);
      expect(answer.bottlenecks).toMatchObject([{ role, resource }]);
      expect(hotspotTableRows(record)[0]).toMatchObject({ resource });
      expect(findBusiestResources(record)).toMatchObject({ role, resource });
      const { pools } = estimateUtilisation(variant.scenario, await trafficOf(ROOT, variant, 1));
      expect(busiestResourcePool(pools)).toMatchObject({ role, resource });

      const cured = await play(plant, mix, cure);
      expect([cured.answer.scorecard.fitness.fit, cured.answer.bottlenecks]).toEqual([['only'], []]);
      expect(cured.record.figures['availability']?.value).toBe(1);
    });

  for (const [i, [role, resource, op, plant, , words]] of PLANTED.entries())
    it(`is the same in a long run: ${role ?? 'rack'}, ${resource}, ${op}`, {
      tags: i % 4 === 0 ? [] : 'full',
    }, async () => {
      const { answer, where } = await play(plant, { 'traffic.mix': { [op]: 1 }, 'cluster.stored': '30%' });
      expect(where).toMatch(words);
      expect(answer.bottlenecks).toMatchObject([{ role, resource }]);
      expect(answer.headline).not.toMatch(/repair/);
    });
});

it.each(['get', 'put'])('measures what the estimate of demand foresees, under %ss', async (op) => {
  const slow = [slowCpu('gateways', 0.05), slowCpu('data', 0.1), { [DISK]: 40e6, [LINK]: 80e6, [UPLINK]: 80e6 }];
  const { variant, record } = await play(...slow, { 'traffic.mix': { [op]: 1 } });
  const { pools } = estimateUtilisation(variant.scenario, await trafficOf(ROOT, variant, 1));
  const loaded = pools.filter(({ mean }) => mean > 0.02);
  expect(loaded).toHaveLength(7);
  for (const { role, resource, mean } of loaded) {
    const ids = record.nodes.flatMap((node) => (node.role === (role ?? 'gateway') ? node.id : []));
    const measured = new ResourcesByNode(record.resources).busyShare(ids, resource, { from: 0, to: Infinity });
    expect(Math.abs(measured / mean - 1), `${role} ${resource}`).toBeLessThan(0.1);
  }
});

it('shows full links in the picture and the run map, and tries faster ones', async () => {
  const { variant, record, input } = await play(links(8e6, 9, 2, 9));
  const { page, films } = selectReportContent(input);
  const linkRows = page.variants[0]?.heat['data']?.rows.filter(({ section }) => section === 'links');
  expect(linkRows?.map(({ name, load }) => [name, load.utilisation.at(-1)])).toEqual([
    ['link of gateway-1', 1],
    ['link of gateway-2', 1],
  ]);
  const animation = shownPanels(page, films, { variant: 0, role: 'data' })[0]?.film;
  const tiles = animation?.blocks
    .at(-1)
    ?.tiles.map(({ name, nodes: [i = 0] }) => [name, animation.nodes[i]?.busyPercent.at(-1)]);
  expect(tiles).toEqual([
    ['link of gateway-1', 100],
    ['link of gateway-2', 100],
  ]);
  const tried = applicableChanges(variantConfigOf({ scenario: variant.scenario, raw: {} }, record)).map(
    ({ settings }) => settings,
  );
  expect(tried).toContainEqual({ [LINK]: '0.13Gbps' });
  expect(upgradeFactorsOf({ [LINK]: '0.16Gbps' }, variant.scenario.cluster)).toEqual([
    { resource: 'link', factor: 2.5 },
  ]);
});

it('gives one line to a slow disk that the symptom names', async () => {
  const faults = [{ kind: 'slow-disk', target: 'data-2', factor: 8, at: 0 }];
  const { answer } = await play({ faults, [DISK]: 20e6, 'cluster.balancer': 'round-robin' });
  expect(answer.leads.find(({ kind }) => kind === 'bottleneck')?.why).toEqual([]);
});

it('fits the pace of a log to the links', async () => {
  const traffic = { trace: 'scenarios/examples/nginx.log.gz', largest: '1MiB' };
  const { scenario } = resolveVariant(load(links(8e6, 9, 2, 9), { traffic }), 'only');
  if (!('trace' in scenario.traffic)) expect.fail('no trace');
  const pace = await chooseReplayPace(ROOT, scenario, scenario.traffic);
  const paced = {
    ...resolveVariant(load(), 'only'),
    scenario: { ...scenario, traffic: { ...scenario.traffic, ...pace } },
  };
  const { mean } = busiestResourcePool(estimateUtilisation(paced.scenario, await trafficOf(ROOT, paced, 1)).pools);
  expect(Math.abs(mean - 0.4)).toBeLessThan(0.3);
});

it('looks for no later peak while all but the disks are idle', async () => {
  const variant = resolveVariant(load({ duration: '300s' }), 'only');
  const plan = await trafficOf(ROOT, variant, 1);
  expect(refinedUtilisationEstimate(variant.scenario, plan)).toEqual(estimateUtilisation(variant.scenario, plan));
});

it('gives the p99 of puts for an incident under writes', async () => {
  const faults = [{ kind: 'delay', target: 'gateway-1', byMs: 200, at: '1s', duration: '1s' }];
  const { answer } = await play({ faults, 'traffic.mix': { put: 1 }, slo: { putP99Ms: { max: 100 } } });
  expect(answer.scorecard.rows.find(({ figure }) => figure === 'incidentP99Ms')?.label).toMatch(/^Put/);
});

it('names a full link without any objective, in a closed loop', async () => {
  const { keys, sizes } = AMPLE.traffic;
  const traffic = { keys, sizes, arrivals: { kind: 'closed-loop', users: 16, thinkTime: 1 } };
  expect((await play(links(15e6, 9, 9, 1), { slo: {}, traffic })).where).toMatch(/^the link of client-1 is/);
});

it('names the link that moves fill, if no window before them shows whether clients feel it', async () => {
  const join = { duration: '1d', 'cluster.stored': '30%', faults: [{ kind: 'add-nodes', count: 1, at: '1h' }] };
  const large = { 'cluster.partitions': 512, 'traffic.rate': 50, slo: {} };
  const { record, answer } = await play(links(15e6, 310, 9, 9), large, join);
  expect(record.figures['getP99BeforeMs']?.value).toBeNull();
  expect(answer.bottlenecks).toMatchObject([{ resource: 'link', names: ['data-311'] }]);
});

it('names a link that a fault has slowed', async () => {
  const faults = [{ kind: 'bandwidth-limit', target: 'gateway-1', bytesPerS: 6e6, at: 0 }];
  const { where, setup } = await play({ faults });
  expect(where).toMatch(/^the link of gateway-1 is/);
  expect(setup).not.toMatch(/links/);
});

it.each([['role:data'], [['data-1', 'data-2']]])(
  'names saturated links beside a harmless fault on %s',
  async (target) => {
    const faults = [{ kind: 'slow-disk', target, factor: 1.1, at: 0 }];
    expect((await play(links(8e6, 4, 2, 9), { faults })).where).toMatch(/^the links of both gateways/);
  },
);

it('does not take disks that share their syncs for full', async () => {
  const writes = {
    'traffic.mix': { put: 1 },
    'traffic.rate': 400,
    'cluster.data.disk': 'hdd',
    'cluster.metadata.disk': 'hdd',
  };
  const { record, answer } = await play(writes, links(52e6, 6, 2, 9));
  const full = { resource: 'link', role: 'gateway' };
  expect([...answer.bottlenecks, findBusiestResources(record), hotspotTableRows(record)[0]]).toMatchObject([
    full,
    full,
    full,
  ]);
  expect((await play(writes)).answer.bottlenecks).toEqual([]);
});

it.each(['data-2', 'gateway-1'])('does not blame busy links for a delay on %s', async (target) => {
  const faults = [{ kind: 'delay', target, byMs: 400, at: 0 }];
  const { where } = await play(links(11e6, 9, 2, 9), { faults, 'slo.allP99Ms.max': 600 });
  expect(where).toMatch(/^[^,]*the slow requests waited for /);
});

describe('a hot key', () => {
  const viral = {
    'cluster.data.count': 12,
    'traffic.phases': [{ kind: 'hot-key', share: 0.8, at: 0, duration: '3s' }],
  };

  it('fills the links of its nodes, whose own utilisation stays low', async () => {
    const { record, where } = await play(links(4.5e6, 12, 15, 15), viral);
    expect(where).toMatch(/^the key .*: the links of data-\d+, data-\d+ and data-\d+ are (9\d|100)\s% busy/);
    const hot = record.hotspots.filter(({ subject }) => subject === 'node').map(({ busy }) => busy);
    expect(hot).toMatchObject(Array(3).fill({ resource: 'link' }));
    expect(Math.max(...record.nodes.map(({ total }) => total?.busyShare ?? 0))).toBeLessThan(0.05);
  });

  it('shows on its disks, although they share busy links with idle ones', async () => {
    const hosts = Array.from({ length: 12 }, (_, i) => [`data-${i + 1}`, { host: `host-${i % 3}` }]);
    const shared = { 'cluster.data.overrides': Object.fromEntries(hosts), [DISK]: 4.5e6 };
    const { record, where } = await play(links(8e6, 12, 15, 15), viral, shared);
    expect(where).toMatch(/the disks of data-\d+, data-\d+ and data-\d+ are/);
    const sending = record.resources?.filter(({ role, direction }) => role === 'data' && direction === 'out');
    expect(sending?.map(({ owner, nodes }) => `${owner}: ${nodes.length}`)).toEqual([
      'host-0: 4',
      'host-1: 4',
      'host-2: 4',
    ]);
  });

  it('comes after the full links of the gateways', async () => {
    expect((await play(links(8e6, 12, 2, 15), viral)).where).toMatch(/^the links of both gateways/);
  });

  it('comes before the mean of a cluster that has room', async () => {
    const keys = { count: 1_000, popularity: { kind: 'zipf', exponent: 1 } };
    const cluster = { data: { count: 30, disk: 'hdd' }, partitions: 512 };
    const { record, where } = await play({ cluster, duration: '6s', traffic: { rate: 1_950, keys } });
    expect(record.overloads).toBeDefined();
    expect(where).toMatch(/^the key .*: the disks of/);
  });

  it('only makes idle nodes uneven', async () => {
    const { record, answer } = await play(viral, { slo: {}, answeredBy: ['peakToMean'] });
    expect(answer.headline).toBe('One key makes the load uneven, and no data node is hot');
    expect(record.uneven).toHaveLength(3);
    expect(record.figures['hotspotSeconds']?.value).toBe(0);
  });
});

describe('defaults that limit a run', () => {
  const large = { duration: '1s', 'cluster.data.count': 24, 'traffic.rate': 800, 'traffic.sizes': 8e6 };
  const noticesOf = async (...settings: Settings[]) => {
    const loaded = load(large, ...settings);
    const { warnings } = await lint(ROOT, loaded, Object.keys(loaded.scenario.variants));
    return warnings.filter(({ path }) => ['cluster', 'traffic'].includes(path)).map(({ notice }) => notice);
  };

  it.each([
    [{}, ['cluster.gateways.count', 'cluster.clients.count']],
    [{ 'cluster.gateways.count': 2 }, [LINK]],
  ])('are lifted by one set of options, given %j', async (written, paths) => {
    const [notice, ...others] = await noticesOf(written);
    const set = notice?.kind === 'limiting-defaults' ? notice.facts.set.map((each) => each.split('=')) : [];
    expect([set.map(([path]) => path), others]).toEqual([paths, []]);
    const lifted = Object.fromEntries(set.map(([path, value]) => [path, Number(value) || value]));
    expect(await noticesOf(written, lifted)).toEqual([]);
    expect((await play(large, written, lifted)).answer.scorecard.fitness.fit).toEqual(['only']);
  });

  it('are in the setup only then', async () => {
    expect((await play(large)).setup).toMatch(/by default .*2 gateways.* links of 10 Gbit\/s/);
    expect((await play()).setup).not.toMatch(/gateways|links/);
  });

  it('are found in a late peak', async () => {
    const phases = [{ kind: 'step', rateFactor: 5, at: '20s', duration: '2s' }];
    const late = { duration: '22s', 'traffic.rate': 5_000, 'traffic.sizes': 250_000, 'traffic.phases': phases };
    expect((await noticesOf(late)).map(formatNotice).join()).toMatch(/250 % of the gateways’ links .* busiest second/);
  });

  it('leave out what the variants vary', async () => {
    const variants = { few: {}, many: { set: { 'cluster.gateways.count': 16 } } };
    expect(await noticesOf({ variants })).toMatchObject([{ facts: { pools: [{ role: 'client' }] } }]);
  });

  it('are an overload once they are written', async () => {
    expect((await noticesOf(links(1.25e9, 24, 2, 3))).map(formatNotice)).toEqual([
      expect.stringMatching(/^the gateways’ links would have to be busy for 2\d0 %.* raise cluster.network.bandw/),
    ]);
  });
});

it.each([
  ['a wiped node', [{ kind: 'wipe-disk', target: 'data-2', at: '1s', duration: '1s' }], false],
  ['a replaced machine', [{ kind: 'replace-machine', target: 'data-2', at: '1s', duration: '1s' }], false],
  [
    'a wiped node that is cut off later',
    [
      { kind: 'wipe-disk', target: 'data-2', at: '1s', duration: '1s' },
      { kind: 'partition', target: 'data-2', other: 'metadata-1', at: '12s', duration: '8s' },
    ],
    true,
  ],
])('tells whether %s is a false alarm of the failure detector', async (_, faults, isFalseAlarm) => {
  const { answer } = await play({ duration: '22s', 'traffic.rate': 20, faults });
  expect(answer.leads.some(({ kind }) => kind === 'metadata')).toBe(isFalseAlarm);
});
