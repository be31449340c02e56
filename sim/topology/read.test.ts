import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formatNotice } from '../../reports/answer/notices.ts';
import { describeTopology } from './describe.ts';
import { readTopology } from './read.ts';
import { DF_TREE } from './testdata/df-tree.ts';

const MIB = 1_048_576;

const readDevices = (...given: Parameters<typeof readTopology>) => readTopology(...given).devices;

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
    ['between a prompt and a checksum', `[root@mon ~]# ceph report\n${CRUSH_DUMP}\nreport 123 [ok]`, [1.5]],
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
    ['name,age\na,1', undefined, /no column weight or capacity; accepted: .* nodetool status/],
    ['name,size\na,1', undefined, /line 2: size: found '1'; accepted: a size with its unit/],
    [
      'ID  CLASS  WEIGHT   REWEIGHT  SIZE  RAW USE\n 0    hdd  3.63869   1.00000  3.6 TiB',
      undefined,
      /line 2: found '0 .*; accepted: whole lines .* -f json/,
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

const listing = (name: string) => readFileSync(new URL(`./testdata/${name}.txt`, import.meta.url), 'utf8');
const GIB = 1024 * MIB;

describe('listings of other stores', () => {
  it.each([
    ['nodetool-status', '4 disks, 4 hosts, 2 racks, 1 zone (east); capacity not given, used 2.01 TB'],
    ['cat-allocation', '3 disks, 3 hosts, no racks, no zones; capacity 1.61 TB, used 913 GB'],
    ['swift-ring-builder', '4 disks, 3 hosts, no racks, 3 zones (z1, z2, z3); capacity not given, used not given'],
    ['dfsadmin-report', '3 disks, 3 hosts, no racks, no zones; capacity 6 TB, used 1.5 TB'],
    ['garage-layout-show', '4 disks, 4 hosts, no racks, 3 zones (north, south, west); capacity 5 TB, used not given'],
  ])('%s is read, also when pasted from a terminal', (name, summary) => {
    const topology = readTopology(listing(name));
    expect(describeTopology(topology)).toContain(summary);
    expect(readTopology(`[me@box ~]$ list\n${listing(name)}$ `.replaceAll('\n', ' \r\n  '))).toEqual(topology);
  });

  it.each([
    [
      'nodetool-status',
      'Datacenter: west\nUJ  db9  1,5 TB  256  ?  5d1f  1a',
      { zone: 'west', rack: '1a', weight: 1, usedBytes: 1536 * GIB },
    ],
    ['nodetool-status', 'DN  db9  ?  16  0.0%  5d1f  r9', { host: 'db9', rack: 'r9', usedBytes: undefined }],
    ['cat-allocation', '0 0b 1gb 1gb 2gb 50 h9 192.0.2.9 Iron Fist', { name: 'Iron Fist', usedBytes: GIB }],
    ['cat-allocation', '0     h9 192.0.2.9 starting', { name: 'search-2' }],
    [
      'swift-ring-builder',
      '4 2 1 [::1]:6200 [::1]:6200 d1 5.00 0-100.00',
      { zone: 'r2', rack: 'z1', name: '[::1]/d1' },
    ],
    ['swift-ring-builder', '4 1 7 h9 6000 h9 6000 1 5.00 9 0.00 new', { zone: 'z7', name: 'h9/1', weight: 5 }],
    ['swift-ring-builder', '4 1 7 h9 6000 1 5.00 9 0.00', { zone: 'z7', name: 'h9/1', weight: 5 }],
    ['swift-ring-builder', '4 1 7 h9:6000 h9:6000 d1 0.00 9 999.99 DEL', { name: '192.0.2.33/sdc' }],
    [
      'dfsadmin-report',
      'Rack: /dc1/r2\nDead datanodes (1):\nName: h9:9866',
      { host: 'worker3', zone: 'dc1', rack: 'r2' },
    ],
    ['dfsadmin-report', 'Decommissioning datanodes (1):\nName: 192.0.2.41:9866 (worker1)', { host: 'worker3' }],
    [
      'garage-layout-show',
      '00000000000000b5        east  2 GiB  2 GiB (100.0%)',
      { zone: 'east', capacityBytes: 2 * GIB },
    ],
    ['garage-layout-show', '00000000000000b5  ssd,h9  2  10', { host: 'h9', zone: '2', weight: 10 }],
    ['garage-layout-show', '00000000000000b5  []  east  gateway', { host: 'store4' }],
    ['garage-layout-show', '==== STAGED ROLE CHANGES ====\n00000000000000b5  []  east  1 TB', { host: 'store4' }],
  ])('%s may end in %j', (name, more, last) => {
    expect(readDevices(listing(name) + more).at(-1)).toMatchObject(last);
  });

  it.each([
    '4 1gb 1gb 1gb 2gb 50 h1 192.0.2.1 es',
    '4 0 0.0 1gb 1gb 1gb 1gb 2gb 50 h1 192.0.2.1 es dim',
    'node disk.total disk.used\nes 2gb 1gb',
    '[{"node":"es","disk.total":"2147483648","disk.used":"1gb"},{"node":"UNASSIGNED","disk.total":null}]',
  ])('of Elasticsearch may be %j', (text) => {
    expect(readDevices(text)).toMatchObject([{ name: 'es', capacityBytes: 2 * GIB, usedBytes: GIB }]);
  });

  it('are refused if a line is cut short', () => {
    expect(() => readDevices(`${listing('nodetool-status')}UN  db9  4 GiB`)).toThrow("line 10: found 'UN  db9");
  });
});

describe('a table', () => {
  it.each([
    ['capacity,used\n4 TB,900GB', 4e12, 9e11],
    ['Size (GiB);Used %\n2,5;40', 2.5 * GIB, GIB],
    ['size,used\n2G,50 %', 2 * GIB, GIB],
    ['capacity,used\n4e12,0', 4e12, 0],
    ['weight,size,usage\n1,large,backup', undefined, undefined],
  ])('has sizes with units: %j', (text, capacityBytes, usedBytes) => {
    expect(readDevices(text)).toMatchObject([{ capacityBytes, usedBytes }]);
  });

  it('takes zones from the column that tells disks apart, and names unused columns', () => {
    const { devices, notices } = readTopology('weight,AZ,DC,owner\n1,x,a,me\n1,x,b,me');
    expect([devices.map(({ zone }) => zone), notices.map(formatNotice)]).toEqual([
      ['a', 'b'],
      ['these columns are not used: owner, AZ'],
    ]);
  });

  it.each([
    ['host,osd,weight\na,4,1\na,5,1', ['osd.4', 'osd.5']],
    ['host,disk,weight\na,sdb,1\nb,sdb,1', ['a/sdb', 'b/sdb']],
    ['host,weight\na,1\na,1\nb,1', ['a/1', 'a/2', 'b']],
  ])('gives each disk a name of its own: %j', (text, names) => {
    expect(readDevices(text).map(({ name }) => name)).toEqual(names);
  });
});

it('skips a level of the tree that has one bucket', () => {
  const { nodes } = JSON.parse(df({ [-1]: { children: [-20] } }));
  const region = { id: -20, name: 'europe', type: 'region', children: [-2, -3] };
  expect(readDevices(JSON.stringify([...nodes, region]))).toEqual(readDevices(DF_TREE));
});

it.each([
  [40, 1],
  [10, 0],
])('with %i shards on a node of a quarter the bytes gives %i warnings', (shards, count) => {
  const text = `shards disk.used disk.total node\n40 800gb 1tb es-1\n${shards} 200gb 1tb es-2`;
  expect(readTopology(text).notices.filter(({ kind }) => kind === 'shards-unequal')).toHaveLength(count);
});
