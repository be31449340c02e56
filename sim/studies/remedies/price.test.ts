import { expect, it } from 'vitest';
import { comparing, cutShort } from '../../../reports/testdata/comparing.ts';
import { incident } from '../../../reports/testdata/incidents.ts';
import { costOfRemedy } from './price.ts';

it.each([
  [200, [{ figure: 'slowRequests', before: 0, after: 200 }]],
  [3, []],
])('prices %i slow requests that calm time hides from the p99', (slow, figures) => {
  const [before, after] = incident(
    { before: { lost: 200 }, after: { slow, slowMs: 300 } },
    { seeds: 1, seconds: 60 },
  ).records;
  const pairs = before && after ? [{ before, after }] : [];
  expect(costOfRemedy({}, pairs, pairs).figures).toEqual(figures);
});

it.each([6, 300])('prices longer stalls and the losses of another load in a run of %i s', (seconds) => {
  const suffering = (slowMs: number, lost: number) => ({
    slow: 200,
    slowMs,
    figures: { 'batch.availability': 1 - lost / (1_000 * seconds) },
  });
  const variants = { before: suffering(2_000, 0), after: suffering(9_000, 50) };
  const [before, after] = incident(variants, { seeds: 1, seconds }).records;
  const harmed = [{ figure: 'batch.availability', requests: 50, causes: [] }];
  const pairs = before && after ? [{ before, after: { ...after, harmed } }] : [];
  expect(costOfRemedy({}, pairs, pairs).figures).toMatchObject([
    { figure: 'batch.availability' },
    { figure: 'requestsOver4s', before: 0, after: 200 },
  ]);
});

it.each([
  [['after'], 4_000, 1],
  [['before', 'after'], 9_000, 1],
  [['before', 'after'], 5_000, 0],
  [['before'], 9_000, 0],
])('prices a repair of 5 s with lower bounds %j that then takes %i ms', (bounds, ms, prices) => {
  const { records } = comparing({ timeToFullRedundancyMs: { before: [5_000], after: [ms] } });
  const [before, after] = cutShort(records, ...bounds);
  const pairs = before && after ? [{ before, after }] : [];
  expect(costOfRemedy({}, pairs, pairs).figures).toHaveLength(prices);
});
