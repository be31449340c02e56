import { expect, it } from 'vitest';
import { RequestsBySecond, worstPercentile } from './requests-by-second.ts';

const range = (length: number) => Array.from({ length }, (_, i) => i);

it.each([
  ['end early', range(8), 15, 0],
  ['end a little late', range(22), 22, 0],
  ['pause for under five seconds', [14, 19], 20, 0],
  ['come again after a pause', [14, 20], 15, 1],
  ['never end', range(60), 15, 45],
])('tells the first seconds from the rest if failures %s', (_name, failing, seconds, failedLater) => {
  const requests = new RequestsBySecond();
  for (const second of range(60))
    for (const i of range(100)) {
      const status = i === 0 && failing.includes(second) ? 'failed' : 'ok';
      requests.add('', { op: 'get', status, latencyMs: 1 }, 1_000 * second + 10 + i);
    }
  const { first, later } = requests.split(15_000);
  expect([first.lengthMs, first.requests.endedOf(''), first.worstAvailability]).toEqual([
    1_000 * seconds,
    100 * seconds,
    0.99,
  ]);
  expect(later.endedOf('') * (1 - Number(later.availabilityOf('')))).toBeCloseTo(failedLater);
});

it.each([
  [120, true],
  [130, false],
])('takes %d requests/s at first and 100 later as even traffic: %s', (firstPerS, isEven) => {
  const requests = new RequestsBySecond();
  for (const second of range(60))
    for (const i of range(second < 15 ? firstPerS : 100))
      requests.add('', { op: 'get', status: 'ok', latencyMs: 1 }, 1_000 * second + i);
  expect(requests.split(15_000).hasEvenTraffic).toBe(isEven);
});

it('finds the worst second that has enough requests for a percentile', () => {
  const requests = new RequestsBySecond();
  for (const i of range(2_000))
    requests.add('', { op: 'get', status: 'ok', latencyMs: i >= 600 && i < 605 ? 900 : 9 }, 5 * i);
  const first = requests.until(10_000);
  expect([first.requests.percentile('getP99Ms'), worstPercentile(first, 'getP99Ms')]).toEqual([
    expect.closeTo(9, 0),
    expect.closeTo(900, -1.5),
  ]);
  expect(worstPercentile(first, 'putP99Ms')).toBeNull();
});
