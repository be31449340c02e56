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

it('gives every zoomed axis of a phone two ticks, whose labels do not touch', () => {
  for (let spanMs = 10 * MINUTE_MS; spanMs < 20 * DAY_MS; spanMs *= 1.3)
    for (const fromMs of [2, 31.5, 47.9, 76, 1_000].map((hours) => hours * HOUR_MS)) {
      const ticks = clockTicks('run', fromMs, fromMs + spanMs, 200);
      expect(ticks.length, `${spanMs} ms from ${fromMs}`).toBeGreaterThan(1);
      expect(ticks[0]?.label).toMatch(/^day/);
      const edges = ticks.flatMap(({ atMs, label }) => [atMs, atMs + (6.4 * label.length * spanMs) / 200]);
      expect(edges).toEqual(edges.toSorted((a, b) => a - b));
    }
});

it('names a day once on a crowded axis', () => {
  const labels = clockTicks('run', 31.5 * HOUR_MS, 40 * HOUR_MS, 225).map(({ label }) => label);
  expect(labels).toEqual(['day 2, 08:00', '12:00', '14:00']);
});
