import { expect, it, vi } from 'vitest';
import type { LongRunRecord, RunRecord } from '../../sim/record/schema.ts';
import { HOUR, MEASURED_DAY, MODELLED_DAY } from '../testdata/modelled-day.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { diskFillLimit } from './holdings.ts';
import { viewOf } from './view.ts';

const CALM = syntheticRecord('a', 1, { calm: true });
const long = (more: Partial<LongRunRecord> = {}): RunRecord => ({ ...CALM, longRun: { ...MODELLED_DAY, ...more } });

it('gives an ordinary run one stretch that covers it all, and a long run its windows', () => {
  expect(viewOf(CALM)).toMatchObject({
    clock: 'trial',
    endMs: CALM.scenario.durationMs,
    measured: { atMs: 0, isWhole: true },
    stretches: [{ atMs: 0, latencies: { getP99Ms: CALM.figures['getP99Ms']?.value } }],
    model: undefined,
  });
  expect(viewOf(long(MEASURED_DAY))).toMatchObject({
    clock: 'run',
    endMs: 24 * HOUR,
    measured: { atMs: 12 * HOUR, isWhole: false },
    stretches: [3, 12, 19].map((hour) => ({ atMs: hour * HOUR })),
  });
});

it.each([
  [2_000, { kind: 'empty', atMs: 2_000 }, { kind: 'empty', atMs: 2_000 }],
  [HOUR, { kind: 'late' }, { kind: 'empty', atMs: HOUR }],
  [null, { kind: 'late' }, { kind: 'never' }],
])('gives a drain in one form in both engines: empty at %s', (emptyMs, ofTrial, ofLongRun) => {
  const fault = { kind: 'drain', targets: ['data-2'], emptyMs };
  const event = { kind: 'drain', targets: ['data-2'], startMs: 1_000, endMs: null };
  const trial = { ...CALM, faults: [{ ...event, emptyMs, line: '', effects: 1 }] };
  expect(viewOf(trial).events).toMatchObject([{ ...event, drain: ofTrial }]);
  expect(viewOf(long({ events: [{ atMs: 1_000, what: '', fault }] })).events).toMatchObject([
    { ...event, drain: ofLongRun },
  ]);
});

it('draws the limit of fill at which the moves got stuck', () => {
  const assumed = { ...MODELLED_DAY.assumed, listing: undefined, diskBytes: undefined };
  const obstacle = { kind: 'space', setting: 'repair', limit: 0.77, neededFill: 1 } as const;
  expect([CALM, long({ assumed }), long({ assumed, obstacle })].map(diskFillLimit)).toEqual([
    null,
    assumed.capacity.noBackfill,
    0.77,
  ]);
});

it('names the events of a run only once, and only if they are asked for', () => {
  const faults = [{ kind: 'crash', line: 'crash', targets: ['data-1'], startMs: 0, endMs: null, effects: 1 }];
  const read = vi.spyOn(faults, 'filter');
  const view = viewOf({ ...CALM, faults });
  expect(read).not.toHaveBeenCalled();
  expect(view.events[0]?.what).toContain('data-1');
  expect(view.events).toBe(view.events);
});

it('does not give the start of later moves the latencies of an event that is over', () => {
  const onset = { latencies: { getP99Ms: 1_030, putP99Ms: 900 }, availabilityAfter: 1 };
  const crash = { atMs: HOUR, endMs: 2 * HOUR, events: [], movedBytes: 1, worstAvailability: 1, latencies: {}, onset };
  const first = { requestsPerS: 100, isCopying: true, onsetMs: 10_000 };
  const windows = [
    { ...first, atMs: HOUR, worstIn: ['putP99Ms'] },
    { ...first, atMs: 20 * HOUR, worstIn: ['getP99Ms'] },
  ];
  const figures = { getP99Ms: { label: '', unit: 'ms', better: 'lower', value: 2_000 } } as const;
  const { stretches } = viewOf({ ...CALM, figures, longRun: { ...MEASURED_DAY, windows, incidents: [crash] } });
  expect(stretches.map(({ latencies }) => latencies)).toEqual([onset.latencies, { getP99Ms: 2_000 }]);
});
