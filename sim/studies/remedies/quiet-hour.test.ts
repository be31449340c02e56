import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../base/units.ts';
import type { ResolvedVariant } from '../../experiment/scenario/loaded-scenario.ts';
import type { LongRunRecord } from '../../record/schema.ts';
import type { TrafficCourse } from '../../traffic/course/traffic-course.ts';
import { quieterHours } from './quiet-hour.ts';

/** A day whose traffic is lightest at 03:00. */
const course = {
  isSteady: false,
  endMs: DAY_MS,
  intensityAt: (ms: number) => ({ perS: 100 - 80 * Math.cos((2 * Math.PI * (ms - 3 * HOUR_MS)) / DAY_MS) }),
} as TrafficCourse;

/** The changes for events of two hours each, by their kind and hour. */
function changesFor(...events: [kind: string, hour: number][]) {
  const faults = events.map(([kind, hour]) => ({ kind, target: 'data-1', at: hour * HOUR_MS }));
  const incidents = faults.map(({ at }, i) => ({ atMs: at, endMs: at + 2 * HOUR_MS, events: [i] }));
  const run = { incidents, events: events.map(([what]) => ({ what })) } as LongRunRecord;
  return quieterHours({ scenario: { faults } } as unknown as ResolvedVariant, run, course).map((each) => each.settings);
}

it('moves a planned operation to where its peak is lowest', () => {
  expect(changesFor(['drain', 14])).toEqual([{ 'faults.0.at': '2h' }]);
});

it('moves no failure, and no operation that is quiet already', () => {
  expect([changesFor(['crash', 14]), changesFor(['drain', 2])]).toEqual([[], []]);
});

it('keeps the events in order and apart', () => {
  expect(changesFor(['crash', 5], ['drain', 14], ['crash', 22])).toEqual([{ 'faults.1.at': '20h' }]);
});
