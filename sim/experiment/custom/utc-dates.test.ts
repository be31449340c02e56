import { afterEach, expect, it, vi } from 'vitest';
import { EPOCH_MS, withGlobals } from './deterministic-globals.ts';

afterEach(() => vi.unstubAllEnvs());

const TEXTS = [
  '2025-03-04',
  '2025-03-04T05:06',
  '2025-03-04 05:06:07.8',
  '2025-03-04T05:06:07Z',
  '2025-03-04T05:06:07-03:00',
  'March 4, 2025',
  '3/4/2025 5:06 PM',
  'Tue, 04 Mar 2025 05:06:07 GMT',
  '4 Mar 2025 05:06 +0200',
  'no date',
];

function readDates(): unknown[] {
  const date = new Date(EPOCH_MS);
  return [
    [date.getFullYear(), date.getMonth(), date.getDate(), date.getDay(), date.getHours(), date.getMinutes()],
    [date.getTimezoneOffset(), new Date(EPOCH_MS).setHours(3), new Date(2025, 5, 6, 7).getTime()],
    [`${date}`, date.toDateString(), date.toTimeString(), String(new Date(Number.NaN))],
    [date.toLocaleString('de'), new Intl.DateTimeFormat('en', { timeStyle: 'short' }).format(date)],
    date.toLocaleTimeString('en', { timeZone: 'Asia/Tokyo' }),
    TEXTS.map((text) => [Date.parse(text), new Date(text).getTime()]),
  ];
}

it.each(['America/Lima', 'Asia/Kathmandu'])('custom code in %s reads dates as a machine in UTC does', (zone) => {
  vi.stubEnv('TZ', 'UTC');
  const inUtc = readDates();
  vi.stubEnv('TZ', zone);
  expect(withGlobals({ random: { next: () => 0 }, nowMs: () => 0 }, readDates)).toEqual(inUtc);
  expect(readDates()).not.toEqual(inUtc);
});
