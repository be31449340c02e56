import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../sim/units.ts';
import { runClockTicks } from './time-axis.ts';

it.each([
  [2 * DAY_MS, 500, ['day 1, 00:00', 'day 1, 12:00', 'day 2, 00:00', 'day 2, 12:00']],
  [5 * DAY_MS, 300, ['day 1', 'day 2', 'day 3', 'day 4', 'day 5']],
  [365 * DAY_MS, 300, ['day 1', 'day 101', 'day 201', 'day 301']],
  [4 * HOUR_MS, 300, ['day 1, 00:00', 'day 1, 02:00']],
  [MINUTE_MS, 300, ['day 1, 00:00', 'day 1, 00:00:30']],
])('labels %i ms of a long run on %i px', (endMs, widthPx, labels) => {
  expect(runClockTicks(endMs, widthPx).map(({ label }) => label)).toEqual(labels);
});
