import { expect, it } from 'vitest';
import { Horizon } from './horizon.ts';

it.each([
  [99, 100],
  [100, 110],
  [500, 510],
])('serves the duration of 100, or one window past a later fault: at %d, until %d', (faultMs, servedMs) => {
  const horizon = new Horizon(100, 10);
  horizon.onFault(faultMs);
  expect(horizon.servedMs).toBe(servedMs);
});

it('serves until bytes or redundancy last changed', () => {
  const horizon = new Horizon(100, 10);
  const servedAfter = (...state: Parameters<Horizon['note']>) => {
    horizon.note(...state);
    return horizon.servedMs;
  };
  expect([servedAfter(200, 5, 0), servedAfter(300, 5, 1), servedAfter(400, 5, 1)]).toEqual([200, 300, 300]);
});
