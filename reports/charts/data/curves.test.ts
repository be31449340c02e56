import { assert, expect, it } from 'vitest';
import { incident, type Suffering } from '../../testdata/incidents.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { curvePairSpec, isEmptyPair } from '../curve-pair.ts';
import { chooseBins, MAX_TIME_BINS } from './bins.ts';
import { curveOf, plottedMetricForCause, plottedMetricForRemedy } from './curves.ts';
import { latencySeries } from './latency-series.ts';

function run(suffering: Suffering, seconds = 6) {
  const [record] = incident({ only: suffering }, { seeds: 1, seconds }).records;
  assert(record);
  return record;
}

function pairOf(values: (number | null)[], isBySending: boolean) {
  return {
    ...plottedMetricForCause('getP99Ms', 100, isBySending),
    real: { name: 'real', colour: 'black', values },
    changed: { name: 'changed', values },
    bucketMs: 1_000,
    time: { unit: 's', msPerUnit: 1_000, end: values.length },
    limitMs: 100,
  } as const;
}

// 200 slow requests are the p99 of their bucket, but not of their step.
it.each([200, 2_000])('draws the p99 of the picture’s steps, with %i slow requests', (slow) => {
  const record = run({ slow }, 250);
  const steps = latencySeries(record, 'get', 0.99, chooseBins(250, MAX_TIME_BINS)).map((value) => ({ value }));
  const spec = curvePairSpec(pairOf(curveOf(record, plottedMetricForCause('getP99Ms', 100, true)), true), 800);
  expect(spec).toMatchObject({ layer: [{}, { data: { values: [...steps, ...steps] } }] });
  expect(JSON.stringify(spec)).toContain('by the time of sending');
});

it('counts lost requests when they were sent', () => {
  expect(curveOf(run({ lost: 7 }), plottedMetricForCause('availability', null, true))).toEqual([0, 0, 0, 7, 0, 0]);
});

it('goes by the time of the answer beside an older curve, although the record has both clocks', () => {
  const record = { ...syntheticRecord('only', 1), sent: run({}).sent };
  const answered = record.operations.find(({ op }) => op === 'get')?.series.p99Ms;
  const values = curveOf(record, plottedMetricForCause('getP99Ms', 100, false));
  expect(values).toEqual(answered?.map((ms) => ms && Number(ms.toPrecision(3))));
  expect(JSON.stringify(curvePairSpec(pairOf(values, false), 800))).toContain('by the time of the answer');
});

it.each([
  [0, true, 'latency'],
  [9, true, 'lost'],
  [0, false, 'lost'],
])('draws an outage that loses %i requests (by sending: %s) as %s', (lost, isBySending, measure) => {
  expect(plottedMetricForRemedy(run({ lost, outageMs: 900 }), 'outageMs', isBySending).measure).toBe(measure);
});

it('has nothing to show if both lines are zero or absent', () => {
  expect(isEmptyPair(pairOf([0, null], true))).toBe(true);
  expect(isEmptyPair(pairOf([0, 1], true))).toBe(false);
});
