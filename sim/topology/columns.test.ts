import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formatNotice } from '../../reports/answer/notices.ts';
import { TIB } from './device.ts';
import { readCluster, readTopology, type Topology } from './read.ts';

const cautionsOf = ({ notices }: Topology) =>
  notices.filter(({ severity }) => severity === 'decisive').map(formatNotice);
const GIB = TIB / 1024;
const listing = (name: string) => readFileSync(new URL(`./testdata/${name}.txt`, import.meta.url), 'utf8');
const NODETOOL = listing('nodetool-status');
const SWIFT = listing('swift-ring-builder');
const HDFS = listing('dfsadmin-report');
const TIERS = 'disk.indices disk.used disk.total node node.role\n1gb 3gb 9gb a his\n5gb 5gb 9gb b c';

const DF_TREE = `ID  CLASS  WEIGHT   REWEIGHT  SIZE     RAW USE  OMAP  %USE   PGS  STATUS  TYPE NAME
-1         7.27738         -  7.3 TiB  2.7 TiB   0 B  37.50    -          root default
-7         7.27738         -  7.3 TiB  2.7 TiB   0 B  37.50    -              rack r1
-3         3.63869         -  3.6 TiB  1.8 TiB   0 B  50.00    -                  host a
 0    hdd  3.63869   1.00000  3.6 TiB  1.8 TiB   0 B  50.00  128      up              osd.0
-5         3.63869         -  3.6 TiB  931 GiB   0 B  25.00    -                  host b
 1         3.63869   0.50000  3.6 TiB  931 GiB   0 B  25.00   64      up              osd.1
                       TOTAL  7.3 TiB  2.7 TiB   0 B  37.50
MIN/MAX VAR: 0.67/1.33  STDDEV: 12.5`;

const OLD_TREE = `ID WEIGHT  TYPE NAME    UP/DOWN REWEIGHT PRIMARY-AFFINITY
-1 2.00000 root default
-2 2.00000     host a
 0 1.00000         osd.0     up  1.00000          0.50000
 1 1.00000         osd.1   down  1.00000          1.00000
 2       0 osd.2            DNE        0`;

describe('the text that ceph prints', () => {
  it.each([
    ['as it is', DF_TREE],
    ['quoted in a mail', DF_TREE.replace(/^/gm, '>> ')],
    ['without its indentation', DF_TREE.replace(/ +/g, ' ')],
    ['with the units of older releases', DF_TREE.replace(/ ([TG])iB/g, '$1   ')],
  ])('is read %s', (_, text) => {
    const bytes = (share: number) => expect.closeTo(share * 3.63869 * TIB, -4);
    expect(readTopology(text)).toMatchObject({
      notices: [],
      devices: [
        { name: 'osd.0', host: 'a', rack: 'r1', deviceClass: 'hdd', capacityBytes: bytes(1), usedBytes: bytes(0.5) },
        { name: 'osd.1', host: 'b', rack: 'r1', deviceClass: '', weight: 3.63869 / 2, usedBytes: bytes(0.25) },
      ],
    });
  });
});

describe('what a listing holds beside its disks', () => {
  it.each([
    [1, NODETOOL.replaceAll('75.0%', '25,0%')],
    [3, NODETOOL],
    [undefined, NODETOOL.replace(' (effective)', '')],
    [2, SWIFT.replace('3.000000', '2.000000')],
    [2, SWIFT.replace('3.000000', '2.500000')],
    [2, `${listing('garage-layout-show')}Partitions are replicated 2 times on at least 2 distinct zones.`],
  ])('gives %s copies', (copies, text) => {
    expect(readTopology(text).settings.replication).toBe(copies);
  });

  it.each([
    [{ usedBytes: 3 * GIB, otherBytes: 2 * GIB, deviceClass: 'hot' }, TIERS],
    [{ usedBytes: 7 * GIB }, 'node disk.total disk.avail\na 9gb 2gb'],
    [{ usedBytes: 8e11, otherBytes: 3e11 }, HDFS.replace('Remaining: 15', 'Remaining: 12')],
    [{ capacityBytes: 4e12, usedBytes: 3e12 }, 'Host (short),Size (raw TB),Free TB\na,4,1'],
    [{ zone: 'z' }, '== STAGED ROLE CHANGES ==\nID  Tags  Zone  Capacity\n1111111111111111  []  z  2.0 TB'],
    [{ capacityBytes: 4e12, usedBytes: 1e11 }, 'host,capacity (terabytes),used (GBytes)\na,4,100'],
    [{ capacityBytes: 4 * TIB }, 'host,size (tebibytes)\na,4'],
    [{ usedBytes: 3e12, otherBytes: 2e12 }, 'host,size,used,avail\na,4TB,1TB,1TB'],
    [{ usedBytes: 3e10 }, 'host,size,used %\na,4TB,0.75%'],
    [{ usedBytes: 3e10 }, 'host,size,used %\na,4TB,0.75\nb,4TB,1.5'],
    [{ usedBytes: 3.6e12 }, 'host,size,used\na,3.6TB,3.64TB'],
    [{ capacityBytes: 4e12, usedBytes: 3e12 }, 'host,weight,used,free\na,1,3TB,1TB'],
    [{ name: 'a/sdb/1' }, 'host,disk,size,state\na,sdb,4TB,failed\na,sdb,4TB,up'],
    [{ host: 'a' }, 'host,size,used\nTotal,8 TB,2 TB\nAverage,4TB,25 %\na,4 TB,1 TB'],
  ])('is used: %j', (device, text) => {
    expect(readTopology(text).devices[0]).toMatchObject(device);
  });

  it.each([
    [
      'no whole number of copies',
      `${NODETOOL.replace('75.0', '40.0')}Datacenter: west\nUN  db9  1 TB  256  35.0%  5d1f  r1`,
    ],
    ['by the weight of their bucket: a', DF_TREE.replace('-3         3.63869', '-3         5.00000')],
    ['with their data: osd.1 (out)', DF_TREE.replace('0.50000', '      0')],
    ['unassigned shards (6)', listing('cat-allocation')],
    ['Missing blocks (7)', `Under replicated blocks: 0\nMissing blocks: 7\n${HDFS}`],
    ['dispersion is 12.5', SWIFT.replace('0.00 dispersion', '12.50 dispersion')],
    ['take data in a run: b', 'shards disk.used disk.total node\n4 1gb 9gb a\n0 0b 9gb b'],
    ['b (failed)', 'host,size,state\na,4TB,up\nb,0,failed'],
    ['not used: Disks, Draining', 'host,Disks,size,Draining,owner\na,12,4TB,yes,me'],
    ['not used: Replicas', 'host,size,Replicas\na,4TB,2'],
    ['no rack, and so share one: b, d', 'host,rack,size\na,r1,4TB\nb,,4TB\nc,r2,4TB\nd,,4TB'],
    ['one host: n[1-4]', 'host,size\nn[1-4],4TB'],
  ])('is named: %s', (caution, text) => {
    expect(cautionsOf(readTopology(text)).join()).toContain(caution);
  });

  it('is no caution in a healthy cluster, or once the user has stated the copies', () => {
    const all = [NODETOOL, SWIFT, HDFS].map((text) => readTopology(text));
    expect([...all, readTopology(listing('garage-layout-show'), { hasCode: true })].flatMap(cautionsOf)).toEqual([]);
  });

  it.each([
    [['a'], true],
    [['rack-of:b'], true],
    [[], true],
    [['a/sda', 'host:b'], false],
  ])('includes the other classes that %j may target: %s', (named, isTargeted) => {
    const text = 'host,disk,class,size,used\na,sda,hdd,8TB,40%\na,sdb,ssd,1TB,82%\nb,sda,hdd,8TB,40%';
    const cautions = cautionsOf(readTopology(text, { oneClass: { named, setting: '' } }));
    expect(cautions).toEqual(isTargeted ? [expect.stringContaining('ssd (82 % full)')] : []);
  });

  it('keeps a question within the tier that it names', () => {
    const taken = (...named: string[]) => readTopology(TIERS, { oneClass: { named, setting: '' } }).devices;
    expect([taken(), taken('a')]).toMatchObject([[{ name: 'b' }], [{ name: 'a' }]]);
  });
});

describe('a listing that contradicts itself', () => {
  const disk = (id: number) => ({ id, name: `osd.${id}`, type: 'osd', crush_weight: 1, kb: 1_000 });
  const host = (kb: number) => ({ id: -1, name: 'a', type: 'host', children: [0, 1], kb });
  const flat = (total: string) => `ID WEIGHT REWEIGHT SIZE USE\n0 1.0 1.0 1.0 TiB 0 B\nTOTAL ${total} 0 B`;

  it.each([
    ['the host b counts disks that are not listed', DF_TREE.replace(/\n 1 .*/s, '')],
    ['the host a counts disks', DF_TREE.replace(/^ 0 .*/m, '...')],
    ['the rack r1 counts disks', DF_TREE.replace(/\n-5 .*/s, '')],
    ['the host a counts disks', OLD_TREE.replace(/\n 1 .*/s, '')],
    ['the row TOTAL counts disks', flat('2.0 TiB')],
    ['the host a counts disks', JSON.stringify({ nodes: [host(2_000), disk(0)] })],
    ['its summary counts disks', JSON.stringify({ nodes: [disk(0)], summary: { total_kb: 2_000 } })],
    ['it lists 4 of its 40 devices', SWIFT.replace('4 devices', '40 devices')],
    ['it lists 2 of its 3 live nodes', HDFS.slice(0, HDFS.lastIndexOf('Name: '))],
    ['its nodes own 225.0 % together', NODETOOL.trimEnd().replace(/\n.*$/, '')],
    ['found 192.0.2.10 again', NODETOOL + NODETOOL],
    ['lists sdb on a more than once', 'host,disk,size\na,sdb,4TB\nb,sdb,4TB\na,sdb,4TB'],
    ["line 2: used: found '5TB'; accepted: at most the capacity", 'host,size,used\na,4TB,5TB'],
    ["line 2: free: found '5TB'; accepted: at most the capacity", 'host,size,free\na,4TB,5TB'],
    ['can be 75 % or 0.75 %', 'host,size,used %\na,4TB,0.75'],
    ['can be 25 % or 0.25 %', 'host,size,free (%)\na,4TB,0.25'],
    ["line 3: used: found 'n/a'", 'host,weight,used\na,1,1TB\nb,1,n/a'],
    ['a percentage beside a column capacity', 'host,weight,used %\na,1,40'],
    ['a column capacity or used beside it', 'host,weight,free\na,1,1TB'],
  ])('is refused: %s', (complaint, text) => {
    expect(() => readTopology(text)).toThrow(complaint);
  });

  it.each([
    ['text that is filtered by class', DF_TREE.replace('-5         3.63869', '-5         5.00000')],
    ['JSON that is filtered by class', JSON.stringify({ nodes: [host(1_000), disk(0)], summary: { total_kb: 1_000 } })],
    ['a total that differs by rounding', flat('1.1 TiB')],
  ])('is not %s', (_, text) => {
    expect(() => readTopology(text)).not.toThrow();
  });
});

it('a ring with many replicas needs its code', () => {
  const ring = SWIFT.replace('3.000000', '14.000000');
  expect(() => readTopology(ring)).toThrow(/has 14 replicas.*--code/);
  expect(readTopology(ring, { hasCode: true }).devices).toHaveLength(4);
});

it('a folder of dumps has the disks of its listing, and their pools', async () => {
  const folder = await readCluster('scenarios/examples/small-24');
  const { devices } = await readCluster('scenarios/examples/small-24/osd-df-tree.json.gz');
  expect(folder.devices).toEqual(
    devices.map(({ assigned: _, ...each }) => ({ ...each, weight: expect.closeTo(each.weight, 4) })),
  );
  expect(folder).toMatchObject({ settings: { replication: 3 }, notices: [{ facts: { pools: [{ code: '2+2' }] } }] });
});
