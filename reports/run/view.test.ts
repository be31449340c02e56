import { expect, it } from 'vitest';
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
