import { expect, it } from 'vitest';
import { scenarioSchema } from '../experiment/scenario.ts';
import { driftOf, usualReference, withDrift } from './drift.ts';

const timed = (own: number, referenceMs: number, stolen = 0) => ({ use: { own, stolen }, referenceMs });

it('drift stretches the work of the processor, but neither a device nor the delay that a slow disk adds', () => {
  const fixed = (meanMs: number) => ({ kind: 'fixed', meanMs });
  const scenario = scenarioSchema.parse({
    ...{ name: 'drift', question: '?', hypothesis: '!', duration: '2s', variants: { plain: {} } },
    traffic: { rate: 10, keys: { count: 10 } },
    cluster: {
      network: { latency: { local: fixed(1) } },
      hosts: { diskWorkMs: 0.25, diskWriteWorkMs: 1 },
      data: { count: 3, cpu: { stalls: { everyMs: 9, length: fixed(3) } }, disk: { seek: fixed(0.25), sync: 8 } },
    },
    faults: [{ kind: 'slow-disk', target: 'data-1', factor: 11, at: '1s' }],
  });
  expect(withDrift(scenario, 2)).toMatchObject({
    cluster: {
      network: { latency: { local: fixed(2) } },
      hosts: { diskWorkMs: 0.5, diskWriteWorkMs: 2 },
      data: { cpu: { speed: 0.5, stalls: { everyMs: 9, length: fixed(6) } }, disk: { seek: fixed(0.5), sync: 9 } },
      gateways: { cpu: { speed: 0.5 } },
    },
    faults: [{ factor: 6 }],
  });
});

it.each([
  [0.2, 4, 1],
  [1, 3, 1],
  [1, 6, 2],
  [1.9, 3, 1.5],
])('with %d busy cores, a reference task of %d ms is a drift of %d', (own, referenceMs, drift) => {
  const usual = usualReference([timed(1.5, 2), timed(0.5, 4)]);
  expect(driftOf(timed(own, referenceMs), usual)).toBe(drift);
});

it('a run of the calibration in a slow spell is a drift, not an effect of its load', () => {
  const runs = [timed(0.5, 4), timed(0.5, 4), timed(1, 6), timed(1.5, 4), timed(1.5, 4)];
  const usual = usualReference(runs);
  expect(usual.referenceByLoad?.map(({ factor }) => factor)).toEqual([1, 1]);
  expect(driftOf(timed(1, 6), usual) / driftOf(timed(0.5, 4), usual)).toBeCloseTo(1.5);
});

it.each([
  [0.5, 0.125, 1.25],
  [0, 0.125, 1],
])('with %d busy cores, %d stolen ones are a drift of %d', (own, stolen, drift) => {
  expect(driftOf(timed(own, 4, stolen), { referenceMs: 4 })).toBe(drift);
});

it('a machine file with one reference time has it for every load', () => {
  expect(driftOf(timed(2, 3), { referenceMs: 2 })).toBe(1.5);
});
