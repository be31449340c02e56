import { expect, it } from 'vitest';
import { modelledDevices } from '../../../../sim/record/hotspots/devices.ts';
import type { Hotspot, HotspotCause, RunRecord } from '../../../../sim/record/schema.ts';
import { describeCause, labelHeat } from '../../../answer/messages/hotspot.ts';
import { withHeat } from '../../../testdata/heat.ts';
import { HOUR, hours, MODELLED_DAY, modelledDisk } from '../../../testdata/modelled-day.ts';
import { syntheticRecord } from '../../../testdata/synthetic.ts';
import { groupHotspots, groupSpells } from './groups.ts';

const KEY = { kind: 'key', firstKey: 'logo' } as const;
const CALM = syntheticRecord('a', 1, { calm: true });

function hot(id: string, cause: HotspotCause, startMs = 0, endMs: number | null = null): Hotspot {
  const usual = { peakFactor: 3, meanFactor: 3, keys: [], ended: '', busy: { share: 0.96 } };
  return { subject: 'node', id, startMs, endMs, cause, ...usual };
}

function day(load: object = {}, window: Partial<RunRecord> = {}, hour = 12): RunRecord {
  const longRun = { ...MODELLED_DAY, windowAtMs: hour * HOUR, load: { ...MODELLED_DAY.load, ...load } };
  return { ...withHeat(CALM, window), longRun };
}

const rowsOf = (record: RunRecord, unitMs = HOUR) =>
  groupSpells(record).map((group) => {
    const { names, span } = group;
    return [labelHeat(group), names.join(), span.startMs / unitMs, span.endMs / unitMs];
  });

it('says what was hot in a long run, when and why, the longest first', () => {
  expect(rowsOf(day())).toEqual([
    ['peak traffic', 'data-1', 10, 14],
    ['copying', 'data-2', 2, 5],
    ['peak traffic', 'data-2', 11, 13],
    ['copying and requests', 'b/r1', 2, 3],
  ]);
});

it.each([
  ['requests', { requestsPerS: hours(400) }],
  ['hot key', { hotKeyPerS: hours(0, 40, 10, 14) }],
  ['peak traffic', { hotKeyPerS: hours(0, 39, 10, 14) }],
])('tells the cause "%s" by the traffic', (label, change) => {
  expect(rowsOf(day(change))[0]?.[0]).toBe(label);
});

it('blames no key if all disks are equally busy', () => {
  const disks = [4, 5, 6].map((number) => modelledDisk(number, hours(20, 90, 10, 14)));
  expect(rowsOf(day({ disks, links: [], hotKeyPerS: hours(0, 50, 10, 14) }))).toEqual([
    ['overload from peak traffic', 'data-4,data-5,data-6', 10, 14],
  ]);
});

it.each([
  [79, []],
  [80, [['slow disk', 'data-3', 18, 20]]],
])('calls a slowed disk hot only if it is busy: %d %%', (percent, rows) => {
  const disks = [modelledDisk(1, hours(20)), modelledDisk(3, hours(10, percent, 18, 20))];
  expect(rowsOf(day({ disks, links: [] }))).toEqual(rows);
});

it('shows a link in the direction that is busier at the time', () => {
  const uplink = modelledDevices(MODELLED_DAY.load, undefined).devices.find(({ kind }) => kind === 'uplink');
  expect(uplink?.busy).toEqual(hours(0.05, 1, 2, 3));
});

it('names the key that the window found behind the hours in which it lies', () => {
  const window = { hotspots: [hot('data-1', KEY), hot('data-2', KEY)] };
  expect(rowsOf(day({}, window)).map(([label]) => label)).toEqual([
    'key logo',
    'copying',
    'key logo',
    expect.anything(),
  ]);
  expect(groupHotspots(day({}, window)).map(({ names }) => names.join())).toEqual(['data-1', 'data-2']);
  expect(groupHotspots(day({}, window, 8))).toEqual([]);
});

it.each([
  ['disk', []],
  ['cpu', [['key logo', 'data-3', 8, expect.closeTo(8, 0)]]],
] as const)('takes a hot %s from the window only if flows lack it', (resource, rows) => {
  const record = day({ disks: [modelledDisk(3, hours(10))], links: [] }, { hotspots: [hot('data-3', KEY)] }, 8);
  const utilisation = Array(record.buckets.count).fill(0.96);
  const resources = [{ resource, owner: 'data-3', role: 'data' as const, owners: 9, nodes: ['data-3'], utilisation }];
  expect(rowsOf({ ...record, resources })).toEqual(rows);
});

it.each([
  ['replicas that turn hot together', 2_200, 9_000, [['a,b', 2, 9]]],
  [
    'spells that only overlap',
    6_000,
    15_000,
    [
      ['b', 6, 15],
      ['a', 2, 9],
    ],
  ],
])('describes in one sentence only what holds for each node: %s', (_name, startMs, endMs, rows) => {
  const slow = { kind: 'slow-device' } as const;
  const record = withHeat(CALM, { hotspots: [hot('a', slow, 2_000, 9_000), hot('b', slow, startMs, endMs)] });
  expect(rowsOf(record, 1_000).map((row) => row.slice(1))).toEqual(rows);
});

it.each([
  [KEY, undefined, 'key logo', 'the key logo'],
  [{ kind: 'slow-device' }, 'link', 'slow link', 'a slow link'],
  [{ kind: 'slow-device' }, undefined, 'slow service', 'slow service'],
  [{ kind: 'repair' }, 'disk', 'copying', 'copying'],
  [{ kind: 'tenant', tenant: 'web' }, 'disk', 'tenant web', 'the tenant web'],
] as const)('has one term for a cause in labels and sentences: %j', (cause, resource, label, words) => {
  expect([labelHeat({ cause, resource, isOverload: false }), describeCause(cause, resource)]).toEqual([label, words]);
});
