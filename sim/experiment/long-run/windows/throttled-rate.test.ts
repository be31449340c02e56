import { expect, it } from 'vitest';
import { trafficOf } from '../../trial.ts';
import { longRunInput } from '../long-trial.ts';
import type { Moment } from '../moment.ts';
import { MB, momentWith, type Parts, partial, smallVariant } from '../testdata/made-up.ts';
import type { Measurement } from './measurements.ts';
import { MeasuredThrottle } from './throttled-rate.ts';

const transfers = { clientP99LimitMs: 100, leastBytesPerSecond: MB };
const variant = smallVariant({ cluster: { settings: { metadata: { transfers } } } });
const input = longRunInput(partial({ variant, seed: 1 }), await trafficOf('.', variant, 1));

/** Three transfers, which together would copy 50 MB a second. */
const snapshot = () => ({
  owners: [],
  down: [],
  transfers: [20, 2, 28].map((rate, partition) => ({ partition, from: 'a', to: 'b', bytesPerS: rate * MB })),
});
const at = (changes: Parameters<typeof momentWith>[0] = {}) => momentWith({ snapshot, ...changes });

/** A throttle under which the transfers always settle at one total rate. */
function throttleAt(totalMb: number, ...probes: (Parts<Measurement> & { moment?: Moment })[]) {
  const played = { windows: 0 };
  const playUntilSettled = () => {
    played.windows++;
    return { copiedBytesPerS: totalMb * MB };
  };
  const windows = probes.map((each) =>
    partial<Measurement>({ moment: at(), snapshot: snapshot(), figures: {}, ...each }),
  );
  return { played, throttle: new MeasuredThrottle(partial({ playUntilSettled }), input, windows) };
}

it.each([
  [22, 10],
  [44, 22],
  [45, Infinity],
  [1.5, 1],
])('finds the limit under which the transfers copy %d MB a second: %d', (totalMb, limitMb) => {
  const { throttle } = throttleAt(totalMb, { isThrottled: true });
  expect([throttle.rateAt(at()), throttle.leastBytesPerS]).toEqual([limitMb * MB, limitMb * MB]);
});

it.each([
  [{ figures: { getP99Ms: { value: 50 } } }, 0],
  [{ figures: { getP99Ms: { value: 51 } } }, 1],
  [{ shareOfLimit: 0.6 }, 1],
])('measures a window that was not throttled only near the limit: %j', (probe, windows) => {
  expect(throttleAt(22, probe).played.windows).toBe(windows);
});

it('begins with the first episode that it slows', () => {
  const probes = [30, 10, 20].map((sinceMs) => ({ moment: at({ sinceMs }), isThrottled: sinceMs > 10 }));
  expect(throttleAt(22, ...probes).throttle.fromMs).toBe(20);
});

it.each([
  ['a similar moment', true, { sinceMs: 5, perS: 120 }, 1],
  ['a moment that is far off', true, { sinceMs: 5, perS: 50 }, 2],
  ['the same moment in an earlier episode', true, { sinceMs: 4 }, 2],
  ['a lighter moment than one that needed no limit', false, { sinceMs: 5, perS: 50 }, 0],
  ['a harder moment than that', false, { sinceMs: 5, perS: 200 }, 1],
])('plays a further window only if it knows no rate for %s', (_name, isThrottled, changes, windows) => {
  const { throttle, played } = throttleAt(22, { moment: at({ sinceMs: 5 }), isThrottled });
  throttle.rateAt(at(changes));
  expect(played.windows).toBe(windows);
});

it('measures six rates in an episode, and only one once the run has sixteen', () => {
  const { throttle, played } = throttleAt(22);
  let perS = 1;
  const totals = [0, 1, 2, 3].map((sinceMs) => {
    for (let i = 0; i < 8; i++) {
      perS *= 2;
      throttle.rateAt(at({ sinceMs, perS }));
    }
    return played.windows;
  });
  expect(totals).toEqual([6, 12, 16, 17]);
});
