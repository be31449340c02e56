import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ROOT, smallScenario } from '../../testdata/trials.ts';
import { readDevices } from '../../topology/read.ts';
import { loadScenario, resolveVariant } from '../load.ts';
import { defineScenario } from '../scenario.ts';
import { checkTrial } from '../trial.ts';

const MIB = 1_048_576;

/** Two rooms; a host with two disks, one with one, and a disk that is out. The shadow tree is what Ceph keeps for a class of devices. */
const DF_TREE = JSON.stringify({
  nodes: [
    { id: -1, name: 'default', type: 'root', children: [-2, -3] },
    { id: -9, name: 'default~hdd', type: 'root', children: [0] },
    { id: -2, name: 'north', type: 'room', children: [-4] },
    { id: -3, name: 'south', type: 'room', children: [-5] },
    { id: -4, name: 'r1', type: 'rack', children: [-6] },
    { id: -5, name: 'r2', type: 'rack', children: [-7] },
    { id: -6, name: 'h1', type: 'host', children: [0, 1] },
    { id: -7, name: 'h2', type: 'host', children: [2, 3] },
    { id: 0, name: 'osd.0', type: 'osd', crush_weight: 2, kb: 2_048, kb_used: 1_024, utilization: 50 },
    { id: 1, name: 'osd.1', type: 'osd', crush_weight: 2, kb: 2_048, kb_used: 512, utilization: 25 },
    { id: 2, name: 'osd.2', type: 'osd', crush_weight: 5, kb: 5_120, kb_used: 0, utilization: 0 },
    { id: 3, name: 'osd.3', type: 'osd', crush_weight: 0, kb: 0, kb_used: 0, utilization: 0 },
  ],
}).replace('"utilization":0}]', '"utilization":-nan}]');

function df(changes: Readonly<Record<number, object>>): string {
  const { nodes } = JSON.parse(DF_TREE.replace('-nan', '0'));
  return JSON.stringify({ nodes: nodes.map((node: { id: number }) => ({ ...node, ...changes[node.id] })) });
}

const CRUSH_MAP = `# begin crush map
tunable choose_total_tries 50
device 0 osd.0 class hdd
device 1 osd.1
type 0 osd
type 1 host
type 10 root
host h1 {
	id -2		# do not change unnecessarily
	alg straw2
	item osd.0 weight 1.500
}
host h2 {
	item osd.1 weight 0.500
}
root default {
	item h1 weight 1.500
	item h2 weight 0.500
}
rule data {
	step take default
	step emit
}
`;

const CRUSH_DUMP = JSON.stringify({
  devices: [{ id: 0, name: 'osd.0' }],
  buckets: [
    { id: -1, name: 'default', type_name: 'root', items: [{ id: -2, weight: 98_304 }] },
    { id: -2, name: 'h1', type_name: 'host', items: [{ id: 0, weight: 98_304 }] },
  ],
});

describe('the disks of a cluster', () => {
  it('are read with their locations from ceph osd df tree', () => {
    const place = { root: 'default', zone: 'north', rack: 'r1', host: 'h1', deviceClass: '' };
    expect(readDevices(DF_TREE)).toEqual([
      { ...place, name: 'osd.0', weight: 2, capacityBytes: 2 * MIB, usedBytes: MIB },
      { ...place, name: 'osd.1', weight: 2, capacityBytes: 2 * MIB, usedBytes: MIB / 2 },
      {
        ...place,
        name: 'osd.2',
        zone: 'south',
        rack: 'r2',
        host: 'h2',
        weight: 5,
        capacityBytes: 5 * MIB,
        usedBytes: 0,
      },
    ]);
  });

  it.each([
    ['a CRUSH map', CRUSH_MAP, [1.5, 0.5]],
    ['its dump', CRUSH_DUMP, [1.5]],
    ['a report that holds the dump', JSON.stringify({ version: 1, crushmap: JSON.parse(CRUSH_DUMP) }), [1.5]],
    [
      'ceph osd df without tree',
      '{"nodes":[{"id":0,"name":"osd.0","type":"osd","crush_weight":3,"kb":1,"kb_used":0}]}',
      [3],
    ],
    ['an array of nodes', JSON.stringify(JSON.parse(df({})).nodes), [2, 2, 5]],
    ['a terminal', `Inferring fsid 5d1f\n${CRUSH_DUMP}\n`, [1.5]],
    ['a table', 'host,weight\nh1,2\nh2,0\nh3,4\n', [2, 4]],
  ])('are read from %s', (_what, text, weights) => {
    expect(readDevices(text).map(({ weight }) => weight)).toEqual(weights);
  });

  it('are weighted by their reweight, and dropped if out', () => {
    const text = df({ 0: { reweight: 0.5 }, 1: { reweight: 0, kb: 0 }, 2: { status: 'destroyed' } });
    expect(readDevices(text).map(({ weight }) => weight)).toEqual([1]);
  });

  it('are found where buckets name more than was printed', () => {
    const { nodes } = JSON.parse(df({}));
    const printed = (keep: (node: { name: string; id: number }) => boolean) =>
      readDevices(JSON.stringify({ nodes: nodes.filter(keep) })).map(({ host, weight }) => [host, weight]);
    expect(printed(({ id }) => id < 0 || id === 1)).toEqual([['h1', 2]]);
    expect(printed(({ name }) => ['h1', 'osd.0', 'osd.1'].includes(name))).toEqual([
      ['h1', 2],
      ['h1', 2],
    ]);
  });

  it('can be filtered by class', () => {
    const text = df({ 0: { device_class: 'ssd' }, 1: { device_class: 'hdd' }, 2: { device_class: 'hdd' } });
    expect(readDevices(text, { class: 'hdd' }).map(({ weight }) => weight)).toEqual([2, 5]);
    expect(readDevices(CRUSH_MAP, { class: 'hdd' }).map(({ weight }) => weight)).toEqual([1.5]);
    expect(readDevices('class;weight\nhdd;1\nssd;2', { class: 'ssd' }).map(({ weight }) => weight)).toEqual([2]);
    expect(() => readDevices(text, { class: 'nvme' })).toThrow("no disks of the class 'nvme'; accepted: ssd, hdd");
  });

  it.each([
    ['semicolons and decimal commas', 'Host;Rack;Weight\nh1;r1;3,64\nh2;r2;7,28\n'],
    ['a title and a total', 'Our cluster,,\n,,\nhost,rack,weight\nh1,r1,3.64\nh2,r2,7.28\nTotal,,10.92\n'],
    [
      'a drawing',
      '+------+------+--------+\n| host | rack | weight |\n+------+------+--------+\n| h1   | r1   |   3.64 |\n| h2   | r2   |   7.28 |\n',
    ],
  ])('are read from a table with %s', (_what, text) => {
    expect(readDevices(text)).toMatchObject([
      { host: 'h1', rack: 'r1', weight: 3.64 },
      { host: 'h2', rack: 'r2', weight: 7.28 },
    ]);
  });

  it('share a zone whose name differs only in case', () => {
    expect(readDevices('zone,weight\nNorth,1\nNORTH,2').map(({ zone }) => zone)).toEqual(['North', 'North']);
  });

  it.each([
    ['{', undefined, /is not valid JSON/],
    ['{"a":1}', undefined, /neither nodes nor buckets; accepted: what ceph osd df tree/],
    ['name,size\na,1', undefined, /no column weight; accepted: weight, crush_weight, host/],
    [
      'ID  CLASS  WEIGHT   REWEIGHT  SIZE\n 0    hdd  3.63869   1.00000  3.6 TiB',
      undefined,
      /print it again with -f json/,
    ],
    ['{"nodes":[{"id":0,"name":"osd.0","type":"osd","crush_weight":"3"}]}', undefined, /at nodes\.0\.crush_weight/],
    ['host,weight\nh1,2\n,2', undefined, /line 3: host: found nothing; accepted: a name on each line/],
    ['host;weight\nh1;1.234', undefined, /line 2: weight: found '1\.234', which can be 1\.234 or 1234/],
    ['weight\nheavy', undefined, /line 2: weight: found 'heavy'; accepted: a number from 0/],
    ['weight\n0', undefined, /no disks with a weight above 0/],
    [CRUSH_MAP, 'ssd', /no disks below the root 'ssd'; accepted: default/],
    [CRUSH_MAP.replace('item h2', 'item h3'), undefined, /names 'h3' in a bucket and nowhere else/],
  ])('are not found in %j', (text, root, complaint) => {
    expect(() => readDevices(text, { root })).toThrow(complaint);
  });
});

describe('cluster.import', () => {
  let folder = '';
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'evenkeel-topology-'));
    await writeFile(join(folder, 'df.json'), DF_TREE);
  });
  afterAll(() => rm(folder, { recursive: true, force: true }));

  it('is typed where a scenario is written', () => {
    const { name, question, hypothesis, duration, traffic, variants } = smallScenario();
    const own = { name, question, hypothesis, duration, traffic, variants };
    expect(defineScenario({ ...own, cluster: { import: './df.json', replication: 2 } }).cluster).toHaveProperty(
      'import',
    );
    // @ts-expect-error: nodes are made up or imported
    defineScenario({ ...own, cluster: { replication: 2 } });
  });

  async function load(cluster: object) {
    const file = join(folder, 'scenario.json');
    await writeFile(file, JSON.stringify({ ...smallScenario(), cluster: { partitions: 32, ...cluster } }));
    return loadScenario(ROOT, file, []);
  }

  it('gives zones, racks, hosts, weights and disks; per-node overrides win', async () => {
    const loaded = await load({ import: './df.json', data: { overrides: { 'data-2': { weight: 9 } } } });
    const { zones, data } = loaded.scenario.cluster;
    expect({ zones, count: data.count }).toEqual({ zones: ['north', 'south'], count: 3 });
    expect(data.overrides['data-1']).toEqual({
      ...{ name: 'osd.0', weight: 2, zone: 'north', rack: 'r1', host: 'h1' },
      disk: { capacity: 2 * MIB, used: MIB },
    });
    expect(data.overrides['data-2']).toMatchObject({ weight: 9, host: 'h1' });
    await checkTrial(ROOT, resolveVariant(loaded, 'only'));
  });

  it('is also found relative to the working directory', async () => {
    const file = join(folder, 'scenario.json');
    await writeFile(file, JSON.stringify(smallScenario()));
    const inner = join(folder, 'inner');
    await mkdir(inner);
    await writeFile(join(inner, 'other.json'), DF_TREE);
    const { scenario } = await loadScenario(inner, file, ['cluster.import=other.json']);
    expect(scenario.cluster.data.count).toBe(3);
  });

  it('retargets faults whose nodes a smaller cluster lacks, and warns', async () => {
    const file = join(folder, 'scenario.json');
    const faults = [
      { kind: 'crash', target: 'data-3', at: 100, duration: 100 },
      {
        kind: 'partition',
        target: { random: 1, of: ['data-3', 'data-5'] },
        other: 'gateway-1',
        at: 300,
        duration: 100,
      },
      { kind: 'add-nodes', target: ['data-7'], at: 500 },
    ];
    const data = { count: 6, standby: 1 };
    await writeFile(file, JSON.stringify({ ...smallScenario(), cluster: { partitions: 32, data }, faults }));
    const importing = 'cluster.import=df.json';
    const loaded = await loadScenario(ROOT, file, [importing]);
    expect(loaded.scenario.faults.map(({ target }) => target)).toEqual([
      'data-3',
      { random: 1, of: ['data-3', 'data-2'] },
      ['data-4'],
    ]);
    expect(loaded.warnings).toEqual([
      { path: 'faults.1.target', message: 'the imported cluster has no data-5; data-2 stands in for it' },
    ]);
    await checkTrial(ROOT, resolveVariant(loaded, 'only'));
    // A target that is set together with the import refers to the imported cluster.
    const own = await loadScenario(ROOT, file, [importing, 'faults.0.target=data-5']);
    await expect(checkTrial(ROOT, resolveVariant(own, 'only'))).rejects.toThrow('target "data-5" matches no node');
  });

  it('keeps no more replicas than there are nodes, and says so', async () => {
    const { scenario, warnings } = await load({ import: './df.json', replication: 3 });
    expect([scenario.cluster.replication, warnings]).toEqual([3, []]);
    const hosts = await load({ import: { file: './df.json', each: 'host' }, replication: 3 });
    expect(hosts.scenario.cluster).toMatchObject({ replication: 2, writeQuorum: 2 });
    expect(hosts.warnings).toMatchObject([{ path: 'cluster.replication' }]);
  });

  it('can make one node of each host', async () => {
    const { data } = (await load({ import: { file: 'df.json', each: 'host' }, replication: 2 })).scenario.cluster;
    expect(data.count).toBe(2);
    expect(data.overrides['data-1']?.disk).toEqual({
      ...{ capacity: 4 * MIB, used: 1.5 * MIB, queueDepth: 2, bandwidthPerS: 300e6 },
    });
  });

  it.each([
    [{ import: 'none.json' }, /scenario\.json:\d+:\d+: cluster\.import: none\.json does not exist/],
    [{ import: { file: 'df.json', each: 'room' } }, /cluster\.import\.each: found "room"; accepted: disk or host/],
    [{ import: 'scenario.json' }, /cluster\.import: .*scenario\.json has neither nodes nor buckets/],
  ])('refuses %j, and says where', async (cluster, complaint) => {
    await expect(load(cluster)).rejects.toThrow(complaint);
  });
});
