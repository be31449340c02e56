import { expect, it } from 'vitest';
import { driftOf, paceOf, usualReference } from './drift.ts';

const timed = (own: number, referenceMs: number, stolen = 0) => ({ use: { own, stolen }, referenceMs });

it.each([
  [0.2, 4, 1],
  [1, 3, 1],
  [1, 6, 2],
  [1.9, 3, 1.5],
])('with %d busy cores, a reference task of %d ms is a drift of %d', (own, referenceMs, drift) => {
  const usual = usualReference([timed(1.5, 2), timed(0.5, 4)]);
  expect(driftOf(timed(own, referenceMs), usual)).toBe(drift);
});

it('a run of the calibration in a slow period is a drift, not an effect of its load', () => {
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

it('each stretch of the measured time has its own reference time and load, and the steal time of the whole', () => {
  const at = (atMs: number, ms: number) => ({ atMs, ms, processorMs: 1_000 * ms });
  const reports = [at(10_500, 9), at(11_500, 1), at(13_500, 1.5), at(15_500, 9)];
  const use = { own: 0.625, stolen: 0.3125 };
  expect(paceOf(reports, { originMs: 10_000, fromMs: 1_000, toMs: 5_000, use, batches: reports })).toEqual({
    referenceMs: 1.25,
    use,
    stretches: [
      { fromMs: 1_000, ...timed(0.5, 1, 0.25) },
      { fromMs: 3_000, ...timed(0.75, 1.5, 0.375) },
    ],
  });
});
