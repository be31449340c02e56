import { expect, it } from 'vitest';
import { HOUR_MS } from '../../../base/units.ts';
import { formatMoment } from './screen.ts';

it.each([
  ['trial', 1_500.25, 'at 1.50025 s', 'before 0 s'],
  ['window', 1_500.25, 'at 1.50025 s into the window', 'before the window'],
  ['run', 58 * HOUR_MS, 'on day 3, 10:00', 'before the start'],
] as const)('dates a call on the clock of a %s', (clock, atMs, text, early) => {
  expect([formatMoment(atMs, clock), formatMoment(null, clock)]).toEqual([text, early]);
});
