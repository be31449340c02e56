import { expect, it } from 'vitest';
import { scenarioSchema } from '../experiment/scenario.ts';
import { driftOf, referenceByLoad, withDrift } from './drift.ts';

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
  const runs = [
    { use: { own: 1.5, stolen: 0 }, referenceMs: 2 },
    { use: { own: 0.5, stolen: 0 }, referenceMs: 4 },
  ];
  const measured = { on: 'here', disturbed: [], referenceMs: 4, referenceByLoad: referenceByLoad(4, runs) };
  expect(driftOf({ use: { own, stolen: 0 }, referenceMs }, measured)).toBe(drift);
});

it.each([
  [0.5, 0.125, 1.25],
  [0, 0.125, 1],
])('with %d busy cores, %d stolen ones are a drift of %d', (own, stolen, drift) => {
  const measured = { on: 'here', disturbed: [], referenceMs: 4 };
  expect(driftOf({ use: { own, stolen }, referenceMs: 4 }, measured)).toBe(drift);
});

it('a machine file with one reference time has it for every load, and one with none has no drift', () => {
  const [run, measured] = [
    { use: { own: 2, stolen: 0 }, referenceMs: 3 },
    { on: 'here', disturbed: [] },
  ];
  expect([driftOf(run, { ...measured, referenceMs: 2 }), driftOf(run, measured)]).toEqual([1.5, undefined]);
});
