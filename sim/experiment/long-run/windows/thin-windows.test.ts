import { expect, it } from 'vitest';
import { mapValues } from '../../../base/collections.ts';
import { partial } from '../testdata/made-up.ts';
import { RepeatedRequests } from './repeated-requests.ts';
import { lengthenedFigures, lowerBoundOf, shareOfLoad } from './thin-windows.ts';

/** Lengthens a window of so many gets. In its further passes, every get takes `laterMs`. */
function lengthen(gets: number, values: Record<string, number | null>, slo: object, laterMs: number) {
  const course = { loads: [], intensityAt: () => ({ byLoad: [], perS: 1 }) };
  const plan = { expectedRequests: gets, fromMs: 0, limitMs: 1, course };
  const figures = mapValues(values, (value) => ({ value }));
  const record = { figures, operations: [{ op: 'get', latency: { count: gets } }] };
  let played = 0;
  const result = lengthenedFigures({ slo } as never, plan as never, record as never, (passes) => {
    const requests = new RepeatedRequests();
    for (let i = 0; i < passes * gets; i++) requests.add('', { op: 'get', status: 'ok', latencyMs: laterMs });
    played = passes;
    return requests;
  });
  return [played, ...Object.values(result).map(({ value }) => value && Math.round(value))];
}

it('repeats the traffic until an asked percentile has a value, which is no lower than a commoner one', () => {
  const values = { getP99Ms: 80, getP999Ms: null };
  expect(lengthen(500, values, { getP999Ms: { max: 1e4 } }, 100)).toEqual([3, 80, 100]);
  expect(lengthen(500, values, { getP999Ms: { max: 1e4 } }, 10)).toEqual([3, 80, 80]);
  expect(lengthen(50, values, { getP999Ms: { max: 1e4 } }, 100)).toEqual([0, 80, null]);
  expect(lengthen(500, values, {}, 100)).toEqual([0, 80, null]);
});

it.each([
  ['meets narrowly', 1_000, 100, 120, [4, 120, 120]],
  ['meets narrowly, and then fares better', 1_000, 100, 50, [4, 80, 90]],
  ['meets widely', 1_000, 130, 120, [0, 80, 90]],
  ['misses', 1_000, 79, 120, [0, 80, 90]],
  ['meets narrowly with enough requests', 5_000, 100, 120, [0, 80, 90]],
])('lengthens a window only where chance may decide: it %s', (_name, gets, max, laterMs, expected) => {
  expect(lengthen(gets, { getP99Ms: 80, getP999Ms: 90 }, { getP99Ms: { max } }, laterMs)).toEqual(expected);
});

it('plays as many passes as give 50 slower requests, but no more than four', () => {
  const values = { getP99Ms: 80, getP999Ms: 90 };
  expect(lengthen(2_000, values, { getP99Ms: { max: 80 } }, 10)[0]).toBe(3);
  expect(lengthen(500, values, { getP99Ms: { max: 80 } }, 10)[0]).toBe(4);
});

it('bounds a percentile by the commoner ones of the same load and operation', () => {
  const values = { getP50Ms: 2, getP99Ms: 8, getP999Ms: 30, putP99Ms: 50, 'users.getP99Ms': 70 };
  const bounds = Object.keys(values).map((name) =>
    lowerBoundOf(name, partial(mapValues(values, (value) => ({ value })))),
  );
  expect(bounds).toEqual([undefined, 2, 8, undefined, undefined]);
});

it('takes a load’s share from the middle of the window', () => {
  const course = { loads: [{ name: 'users' }], intensityAt: (atMs: number) => ({ byLoad: [atMs], perS: 100 }) };
  expect(['users', ''].map((load) => shareOfLoad(load, partial({ course, fromMs: 10, limitMs: 30 })))).toEqual([
    0.25, 1,
  ]);
});
