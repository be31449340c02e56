import { expect, it } from 'vitest';
import { mixPair, toUnit } from '../../../traffic/hash.ts';
import type { RequestRow } from './request-table.ts';
import { chooseStretches } from './stretches.ts';

/** 20 requests a second on four backends. A crawler gets only 404s from 500 to 900 s. */
function stretches(seconds: number, [fromS, untilS]: readonly [number, number], trouble: Partial<RequestRow>) {
  const requests = Array.from(
    { length: 20 * seconds },
    (_, i): RequestRow => ({
      atMs: 50 * i,
      member: i % 4,
      tookMs: 50 + 100 * toUnit(mixPair(1, i)),
      ending: i >= 20 * 500 && i < 20 * 900 ? 'refused' : 'served',
      ...(i % 4 === 1 && i >= 20 * fromS && i < 20 * untilS && trouble),
    }),
  );
  return chooseStretches(() => requests).stretches;
}

it('a short log is one stretch', () => expect(stretches(1_000, [0, 0], {})).toHaveLength(1));

it.each<[[number, number], Partial<RequestRow>]>([
  [[3_000, 3_030], { tookMs: 900 }],
  [[3_000, 3_030], { ending: 'failed' }],
  [[3_000, 3_030], { ending: 'refused', tookMs: 1 }],
  [[3_000, 4_500], { tookMs: 900 }],
  [[0, 30], { tookMs: 900 }],
  [[5_970, 6_000], { tookMs: 900 }],
])('the worst stretch has the onset of trouble in %j s, and the usual one none of it: %o', (period, trouble) => {
  const [worst, usual] = stretches(6_000, period, trouble);
  const fromMs = 1_000 * period[0];
  const untilMs = 1_000 * period[1];
  expect(worst?.fromMs).toBeLessThanOrEqual(fromMs);
  expect(worst?.untilMs).toBeGreaterThanOrEqual(fromMs + 30_000);
  expect(usual && (usual.untilMs <= fromMs || usual.fromMs >= untilMs)).toBe(true);
});
