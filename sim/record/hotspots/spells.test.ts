import { expect, it } from 'vitest';
import type { LongRunRecord, ModelledLoad } from '../schema.ts';
import { type Device, modelledDevices } from './devices.ts';
import { findHotSpells, findPeak, hotNodeMs } from './spells.ts';

/** Twenty seconds in buckets of half a second, with a level for each period. */
function series(usual: number, ...periods: [level: number, fromS: number, toS: number][]): number[] {
  return Array.from({ length: 40 }, (_, i) => periods.find(([, a, b]) => i >= 2 * a && i < 2 * b)?.[0] ?? usual);
}

function node(id: string, busy: number[], more: Partial<Device> = {}): Device {
  const usual = { kind: 'node', role: 'data', hasData: true, poolSize: 0, queue: series(1), runs: () => true } as const;
  return { id, name: id, nodes: [id], busy, ...usual, ...more };
}

const link = (id: string, busy: number[], nodes = [id]) =>
  node(`link of ${id}`, busy, { kind: 'link', nodes, poolSize: 3, queue: [] });
const spellsOf = (...devices: Device[]) => findHotSpells({ widthMs: 500, endMs: 20_000, devices });
const timesOf = (busy: number[]) =>
  spellsOf(node('a', busy), node('b', series(0.1))).map(({ startMs, endMs }) => [startMs / 1000, endMs / 1000]);

it.each([
  ['80 % for 2 s', series(0, [0.8, 4, 6]), [[4, 6]]],
  ['79 % for ever', series(0.79), []],
  ['100 % for 1.5 s among idle times', series(0, [1, 4, 5.5]), []],
  ['100 % for 1.5 s among busy times, without those', series(0.5, [1, 4, 5.5]), [[4, 5.5]]],
  ['a dip that the mean outlasts', series(0, [0.5, 5, 5.5], [1, 3, 8]), [[3, 8]]],
  [
    'two separate times',
    series(0, [1, 2, 5], [1, 9, 12]),
    [
      [2, 5],
      [9, 12],
    ],
  ],
  ['two hot stretches that touch', series(0, [1, 4, 5.5], [0.2, 5.5, 6.5], [1, 6.5, 8]), [[4, 8]]],
  ['the cool first and last bucket of the run', series(1, [0.6, 0, 0.5], [0.6, 19.5, 20]), [[0, 20]]],
])('finds the spells of %s', (_name, busy, times) => {
  expect(timesOf(busy)).toEqual(times);
});

it('takes one bucket if it is longer than 2 s, and half of a run that is shorter than 4 s', () => {
  const devices = [node('a', [0, 0.8, 0, 0]), node('b', [0, 0, 0, 0])];
  expect(findHotSpells({ widthMs: 60_000, endMs: 240_000, devices })).toMatchObject([{ startMs: 60_000, to: 2 }]);
  const short = [node('a', [0, 0.9, 0.9, 0]), node('b', [0, 0, 0, 0])];
  expect(findHotSpells({ widthMs: 500, endMs: 2_000, devices: short })).toMatchObject([{ from: 1, to: 3 }]);
});

it.each([
  ['have room', node('b', series(0.69)), false],
  ['have none', node('b', series(0.7)), true],
  ['have none, and a tenth of its queue', node('b', series(0.7), { queue: series(0.1) }), true],
  ['have none, and less than that', node('b', series(0.7), { queue: series(0.09) }), false],
  ['are down', node('b', series(0), { runs: () => false }), true],
  ['have another role', node('b', series(0), { role: 'gateway' }), true],
])('tells an overload if its peers %s', (_name, peer, isOverload) => {
  expect(spellsOf(node('a', series(0.9)), peer)).toMatchObject([{ isOverload }]);
});

it('counts the idle links, which a record leaves out, as peers', () => {
  expect(spellsOf(link('a', series(1)), link('b', series(0.75)))).toMatchObject([
    { isOverload: false, peersShare: 0.375 },
  ]);
});

it('sums the hot time of data nodes after warm-up, without overloads, and a link only while its nodes are cool', () => {
  const spells = spellsOf(
    node('a', series(0, [1, 0, 5], [1, 15, 20])),
    node('b', series(0, [1, 15, 20])),
    node('gateway-1', series(1), { role: 'gateway', hasData: false }),
    node('gateway-2', series(0), { role: 'gateway', hasData: false }),
    link('host', series(0, [1, 3, 9]), ['a', 'b']),
  );
  expect(hotNodeMs(spells, 1_000)).toBe(4_000 + 4_000);
});

it('counts an idle disk of a long run as a peer, but not one that is down', () => {
  const disk = (id: string, percent: number) => ({
    id,
    name: id,
    zone: 'a',
    rack: 'a',
    host: id,
    clients: [0],
    copying: [percent],
  });
  const disks = [disk('a', 100), disk('b', 75), disk('c', 0)];
  const load: ModelledLoad = { widthMs: 1e6, endMs: 1e6, requestsPerS: [0], hotKeyPerS: [0], disks, links: [] };
  const overloadsWith = (state: number) => {
    const holdings = { atMs: [0], nodes: [{ id: 'c', state: [state] }] } as unknown as LongRunRecord['holdings'];
    return findHotSpells(modelledDevices(load, holdings)).map(({ isOverload }) => isOverload);
  };
  expect([overloadsWith(1), overloadsWith(4)]).toEqual([[false], [true]]);
});

it.each([
  [[0, 1, 3, 0], 2, { mean: 2, from: 1 }],
  [[1, 3], 5, { mean: 2, from: 0 }],
  [[], 5, { mean: 0, from: 0 }],
])('finds the peak of %j over %d values', (values, length, peak) => {
  expect(findPeak(values, length)).toEqual(peak);
});
