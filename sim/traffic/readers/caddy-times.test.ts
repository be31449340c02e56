import { expect, it } from 'vitest';
import { jsonLogs } from './json-logs.ts';

const START_MS = Date.UTC(2026, 2, 14, 9, 26, 53);

it.each([
  [START_MS / 1e3 + 0.5, 0.081, 500, 81],
  [START_MS + 500, 81, 500, 81],
  [(START_MS + 500) * 1e6, 81_000_000, 500, 81],
  ['2026-03-14T10:26:53.500+0100', '81ms', 500, 81],
  ['2026-03-14T09:26:53Z', '1m2.5s', 0, 62_500],
  ['2026/03/14 09:26:53', '250µs', 0, 0.25],
  ['2026/03/14 09:26:53.500000000', 0, 500, 0],
  ['14/Mar/2026:09:26:53 +0000', 250_000, 0, 0.25],
])('Caddy’s time %s and duration %s are read', (ts, duration, afterMs, tookMs) => {
  const request = { method: 'GET', uri: '/a' };
  const line = JSON.stringify({ ts, logger: 'http.log.access', request, duration, size: 9, status: 200 });
  const format = jsonLogs.find((each) => each.matches(line))?.fitted?.([line]);
  expect(format).toMatchObject({ name: 'caddy', gridMs: afterMs === 0 ? 1_000 : 0 });
  expect(format?.parser().parse(line)).toMatchObject([{ timeMs: expect.closeTo(START_MS + afterMs), tookMs }]);
});
