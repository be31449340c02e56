import { describe, expect, it } from 'vitest';
import { layOutClusterNodes } from '../../cluster/components.ts';
import { dataMachines } from '../../cluster/machines.ts';
import { applySettings, parseScenario, parseVariant } from '../variant.ts';
import { withGroupsOnMeasuredDisks } from './named-disks.ts';
import { parseSetting } from './set-path.ts';
import { settingAndFaultTargetIssues } from './setup-issues.ts';

const HOSTS = { hosts: 4, disksPerHost: 2 };
const GROUPS = {
  disksPerHost: 2,
  groups: {
    new: { hosts: 2, disksPerHost: 1, disk: { kind: 'ssd', capacity: '16TB' }, standby: true },
    old: { hosts: 3, disk: { capacity: '4TB', seek: '9ms' } },
  },
};

const written = (cluster: object, ...faults: object[]) => ({
  cluster,
  traffic: { rate: 10 },
  faults: faults.map((fault) => ({ at: '1s', ...fault })),
});
const parse = (raw: unknown, ...settings: string[]) =>
  parseScenario(
    's.yaml',
    applySettings(
      raw,
      settings.map((text) => parseSetting(text)),
    ),
    [],
  );

function disksOf(raw: unknown, ...settings: string[]) {
  const { cluster } = parse(raw, ...settings);
  return layOutClusterNodes(cluster)
    .filter(({ role }) => role === 'data')
    .map((node) => ({ ...cluster.data.overrides[node.id], ...node }));
}
const placesOf = (cluster: object) => [
  ...new Set(disksOf(written(cluster)).map(({ host, zone, rack }) => `${host} ${zone}/${rack}`)),
];

describe('hosts', () => {
  it('are in one zone unless zones are written, and take zones and racks in turn', () => {
    expect(placesOf({ data: HOSTS })).toEqual(['host-1 a/r1', 'host-2 a/r1', 'host-3 a/r1', 'host-4 a/r1']);
    expect(placesOf({ zones: 2, racksPerZone: 2, data: HOSTS })).toEqual([
      'host-1 a/r1',
      'host-2 b/r1',
      'host-3 a/r2',
      'host-4 b/r2',
    ]);
  });

  it('get one place each if they are written as overrides', () => {
    const overrides = Object.fromEntries(['x', 'x', 'y', 'y'].map((host, i) => [`data-${i + 1}`, { host }]));
    expect(placesOf({ data: { count: 4, overrides } })).toEqual(['x a/r1', 'y a/r1']);
    expect(placesOf({ zones: 2, data: { count: 4, overrides } })).toEqual(['x a/r1', 'y b/r1']);
    const named = { ...overrides, 'data-4': { host: 'y', zone: 'c' } };
    expect(placesOf({ data: { count: 4, overrides: named } })).toEqual(['x a/r1', 'y c/r1']);
  });

  it('join whole, also where a fault repeats or names one', () => {
    const faults = [
      { kind: 'add-nodes', hosts: 1, every: '20s' },
      { kind: 'add-nodes', target: 'host-5' },
    ];
    const { cluster, faults: played } = parse(written({ data: HOSTS }, ...faults));
    expect(cluster.data).toMatchObject({ count: 8, standby: 6 });
    expect(played.map(({ target }) => target)).toEqual([['host:host-6'], 'host:host-5', ['host:host-7']]);
  });

  it('replace a count in a setting, and a count replaces them', () => {
    expect(
      disksOf(written({ data: { count: 9 } }), 'cluster.data.hosts=3', 'cluster.data.disksPerHost=2'),
    ).toHaveLength(6);
    const { data } = parse(written({ data: { ...HOSTS, standby: 1 } }), 'cluster.data.count=12').cluster;
    expect(data).toMatchObject({ count: 12, standby: 2, overrides: { 'data-12': { host: 'host-6' } } });
  });

  it('of a variant win over a count on the command line', () => {
    const overrides = [{ path: 'cluster.data.count', value: 12, origin: '--set' }] as const;
    const variants = { more: { set: { 'cluster.data.hosts': 7 } } };
    const raw = applySettings({ ...written({ data: HOSTS }), variants }, overrides);
    const loaded = { file: 's.yaml', raw, scenario: parse(raw), overrides };
    expect(parseVariant(loaded, 'more').scenario.cluster.data.count).toBe(14);
  });
});

describe('groups', () => {
  it.each([
    ['modulo', {}, { unequalWeights: 'ignore' }],
    ['modulo', { weight: 1 }, {}],
    ['ring', {}, {}],
  ])('let the placement %s run on unequal disks with %j', (placement, weight, options) => {
    expect(parse(written({ placement, data: { ...GROUPS, ...weight } })).cluster.placement.options).toEqual(options);
  });

  it('number standby disks last, and weigh all by their capacity', () => {
    expect(disksOf(written({ data: GROUPS })).slice(5)).toMatchObject([
      { id: 'data-6', host: 'old-3', group: 'old', weight: 1, standby: false },
      { id: 'data-7', host: 'new-1', group: 'new', weight: 4, standby: true },
      { id: 'data-8', host: 'new-2', group: 'new', weight: 4, standby: true },
    ]);
    const equal = disksOf(written({ data: { ...GROUPS, weight: 1 } }));
    expect(new Set(equal.map(({ weight }) => weight))).toEqual(new Set([1]));
  });

  it('yield to the overrides of a host, and those to the overrides of a disk', () => {
    const overrides = { 'old-2': { disk: 'nvme', weight: 3 }, 'data-4': { weight: 5, rack: 'r9' } };
    const [, , third, fourth] = disksOf(written({ data: { ...GROUPS, overrides } }));
    expect(third).toMatchObject({ weight: 3, rack: 'r9' });
    expect(fourth).toMatchObject({ weight: 5, rack: 'r9' });
    expect(third?.disk).toEqual({ kind: 'nvme', capacity: 4e12 });
  });

  it('take the speeds of a machine file, and keep their sizes', () => {
    const measured = [{ path: 'cluster.data.disk.seek', value: 7, origin: '--machine' }] as const;
    const raw = withGroupsOnMeasuredDisks(applySettings(written({ data: GROUPS }), measured), measured);
    expect(dataMachines(parse(raw).cluster)[0]?.disk).toMatchObject({ seekMs: 7, capacityBytes: 4e12 });
  });

  it('use all racks of a zone that they name', () => {
    const groups = { x: { hosts: 2, zone: 'east' }, y: { hosts: 2, zone: 'west' } };
    expect(placesOf({ racksPerZone: 2, data: { groups } })).toEqual([
      'x-1 east/r1',
      'x-2 east/r2',
      'y-1 west/r1',
      'y-2 west/r2',
    ]);
  });

  it('are listed with their hosts where a target is unknown', () => {
    const [issue] = settingAndFaultTargetIssues(
      parse(written({ data: GROUPS }, { kind: 'add-nodes', target: 'group:x' })),
    );
    expect(issue?.accepted).toMatch(/^old-1 to old-3, new-1, new-2, group:old, group:new, host-\*/);
  });
});

it.each([
  ['cluster.data.count', written({ data: { ...HOSTS, count: 8 } })],
  ['cluster.data.count', written({ data: { count: 7, disksPerHost: 2 } })],
  ['cluster.data.standby', written({ data: { ...GROUPS, standby: 2 } })],
  ['cluster.data.groups.b.disk.capacity', written({ data: { groups: { a: GROUPS.groups.old, b: { hosts: 3 } } } })],
  ['cluster.data.groups.a.zone', written({ zones: 2, data: { groups: { a: { hosts: 3, zone: 'q' } } } })],
  ['cluster.data.overrides', written({ data: { ...HOSTS, overrides: { 'host-9': {} } } })],
  ['cluster.data.groups.old.standby', written({ data: GROUPS }, { kind: 'add-nodes', target: 'old' })],
  ['faults.0.count', written({ data: HOSTS }, { kind: 'add-nodes', count: 2 })],
  ['faults.0.hosts', written({ data: GROUPS }, { kind: 'add-nodes', hosts: 3 })],
  [
    'cluster.data.groups.new.weight',
    written({ data: { groups: { ...GROUPS.groups, old: { ...GROUPS.groups.old, weight: 4 } } } }),
  ],
])('refuses hardware that is unclear, at %s', (path, raw) => {
  expect(() => parse(raw)).toThrow(`s.yaml: ${path}: `);
});

it.each([undefined, null])('keeps the hosts if an import is set to %s', (value) => {
  expect(applySettings(written({ data: HOSTS }), [{ path: 'cluster.import', value }])).toHaveProperty(
    'cluster.data',
    HOSTS,
  );
});
