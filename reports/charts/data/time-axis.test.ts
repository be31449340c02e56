import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../sim/base/units.ts';
import { clockTicks } from './time-axis.ts';

it.each([
  [2 * DAY_MS, 500, ['day 1, 00:00', 'day 1, 12:00', 'day 2, 00:00', 'day 2, 12:00']],
  [5 * DAY_MS, 300, ['day 1', 'day 2', 'day 3', 'day 4', 'day 5']],
  [365 * DAY_MS, 300, ['day 1', 'day 101', 'day 201', 'day 301']],
  [4 * HOUR_MS, 300, ['day 1, 00:00', 'day 1, 02:00']],
  [MINUTE_MS, 300, ['day 1, 00:00', 'day 1, 00:00:30']],
])('labels %i ms of a long run on %i px', (endMs, widthPx, labels) => {
  expect(clockTicks('run', 0, endMs, widthPx).map(({ label }) => label)).toEqual(labels);
});

it.each([
  ['run', 33 * HOUR_MS, 40 * HOUR_MS, ['day 2, 09:00', 'day 2, 12:00']],
  ['trial', 0, 13_000, ['0', '5 s', '10 s']],
  ['trial', 7_900, 8_300, ['7.9 s', '8 s', '8.1 s', '8.2 s']],
  ['trial', 0, 2 * HOUR_MS, ['0', '30 min', '60 min', '90 min']],
] as const)('labels the %s clock from %i to %i ms', (clock, fromMs, toMs, labels) => {
  expect(clockTicks(clock, fromMs, toMs, 260).map(({ label }) => label)).toEqual(labels);
});
