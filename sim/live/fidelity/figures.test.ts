import { expect, it } from 'vitest';
import { pairFigures } from './figures.ts';
import type { LiveRecord } from './live-record.ts';

it.each([
  [1, []],
  [30, ['putP50Ms']],
  [500, ['putP50Ms', 'putP99Ms']],
])('%i puts are enough for %j', (requests, ids) => {
  const record = {
    figures: { putP50Ms: { value: 1 }, putP99Ms: { value: 2 } },
    operations: [{ op: 'put', requests }],
    phases: [],
    faults: [],
    nodes: [],
    durability: { spans: [] },
  } as unknown as LiveRecord;
  expect(pairFigures(record, record, record).map(({ id }) => id)).toEqual(['requests', ...ids]);
});

it('takes the time to detect from the epoch that declares the crashed node down', () => {
  const record = {
    figures: {},
    operations: [],
    phases: [],
    faults: [{ kind: 'crash', line: 'crash data-1 at 1 s', targets: ['data-1'], startMs: 1_000, endMs: null }],
    epochs: [
      { atMs: 3_000, why: 'reworded', down: ['data-1'] },
      { atMs: 9_000, why: 'metadata-1 is down', down: ['metadata-1'] },
    ],
    nodes: [],
    durability: { spans: [] },
  } as unknown as LiveRecord;
  expect(pairFigures(record, record, record).find(({ id }) => id === 'timeToDetectMs')?.live).toBe(2_000);
});

const recordWith = (fields: object) =>
  ({ figures: {}, operations: [], phases: [], faults: [], nodes: [], durability: { spans: [] }, ...fields }) as never;

it.each([
  ['moves that ended in time', { value: 500 }, { value: 2_000 }, [], 500],
  ['no moves', { value: 0 }, { value: 0 }, [], undefined],
  ['moves that outlasted the traffic', { value: 500 }, { value: 2_000, atLeast: true }, [], undefined],
  ['a repair that outlasted the traffic', { value: 500 }, { value: 2_000 }, [{ endMs: 11_000 }], undefined],
])('the data moved after %s', (_, bytesMoved, timeToBalanceMs, spans, expected) => {
  const figures = { bytesMoved, timeToBalanceMs };
  const record = recordWith({ figures, durability: { spans }, scenario: { durationMs: 10_000 } });
  expect(pairFigures(record, record, record).find(({ id }) => id === 'bytesMoved')?.simulated).toBe(expected);
});

it('pairs phases by their faults, wherever they start and whatever the factor, and gives each its own row', () => {
  const run = (shiftMs: number, factor: number) =>
    recordWith({
      faults: [1, 5].map((at) => ({ kind: 'slow-disk', line: `slow × ${factor} at ${at} s`, startMs: 1_000 * at })),
      phases: ['during', 'after', 'during'].map((when, i) => ({
        name: `${when} slow × ${factor}`,
        startMs: i * (1_000 + shiftMs),
        requests: 500,
        p99Ms: i + shiftMs,
      })),
    });
  expect(pairFigures(run(0, 9), run(5, 8.6), run(10, 9)).filter(({ kind }) => kind === 'tail')).toMatchObject([
    { id: 'p99 during slow × 9', label: 'All, p99 during slow × 9', simulated: 5, live: 10 },
    { id: 'p99 after slow × 9', label: 'All, p99 after slow × 9', simulated: 6, live: 11 },
    { id: 'p99 during slow × 9 (2)', label: 'All, p99 during slow × 9 (2)', simulated: 7, live: 12 },
  ]);
});

it('compares the p99 of neither the warm-up nor a phase with few requests', () => {
  const phases = Object.entries({ 'warm-up': 900, before: 900, after: 9 }).map(([name, requests]) => ({
    name,
    requests,
    p99Ms: 5,
  }));
  const record = recordWith({ phases, faults: [{ kind: 'delay', line: 'delay', targets: [] }], epochs: [] });
  expect(pairFigures(record, record, record).map(({ id }) => id)).toEqual(['requests', 'p99 before the faults']);
});
