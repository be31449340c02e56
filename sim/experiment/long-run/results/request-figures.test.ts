import { expect, it } from 'vitest';
import { itemAt } from '../../../base/collections.ts';
import { levelOf, momentWith, partial } from '../testdata/made-up.ts';
import { onsetAt, playedOnset } from '../testdata/made-up-onsets.ts';
import { episodeOf, figuresOf, measurementsOf, type Readings, trackerWith } from '../testdata/made-up-windows.ts';
import type { Onset } from '../windows/onsets.ts';
import { latenciesIn, summariseRequests } from './request-figures.ts';

const QUIET = momentWith({ atMs: 0, perS: 100 });
const BUSY = momentWith({ atMs: 1, perS: 200 });

/** A run of 100 quiet seconds and 50 busy ones, with a window on each. */
function summarise(
  quiet: Readings,
  busy: Readings,
  { servable = 1, unplayed = [] as number[], onsets = [] as Onset[] } = {},
) {
  const measurements = measurementsOf((atMs) => (atMs === 0 ? quiet : busy));
  const levels = [levelOf(QUIET, 100, servable), levelOf(BUSY, 50)];
  for (const { moment } of levels.toReversed()) measurements.measure(moment);
  const windows = {
    measurements,
    onsets,
    judged: itemAt(measurements.all, 0),
    ends: {
      before: { figures: figuresOf({ getP99Ms: 1, putP99Ms: 2 }) },
      after: { figures: figuresOf({ getP99Ms: 3, peakToMean: 4 }) },
    },
  };
  const others = unplayed.map((perS) => levelOf(momentWith({ perS }), 1));
  return summariseRequests(trackerWith({ levels: [...levels, ...others] }), 150_000, partial(windows), [], {
    value: 0,
  });
}

it('takes each figure from the source that the table names', () => {
  const { values, section } = summarise(
    { getP99Ms: 9, putP99Ms: 5, peakToMean: 2, randomPeakToMean: 1.1, attemptsPerRequest: 3, remembered: 0.5 },
    {
      getP99Ms: 7,
      putP99Ms: 6,
      peakToMean: 1.5,
      randomPeakToMean: 1.2,
      attemptsPerRequest: 1,
      remembered: null,
      outageMs: 4,
    },
  );
  expect(values).toMatchObject({
    getP99Ms: { value: 9 },
    putP99Ms: { value: 6 },
    peakToMean: { value: 2 },
    randomPeakToMean: { value: 1.1 },
    attemptsPerRequest: { value: 1 },
    remembered: { value: 0.5 },
    outageMs: { value: null },
    getP99BeforeMs: { value: 1 },
    putP99BeforeMs: { value: 2 },
    getP99AfterMs: { value: 3 },
    putP99AfterMs: { value: null },
    peakToMeanAfter: { value: 4 },
  });
  const alike = { requestsPerS: 50, isCopying: false };
  expect(section.windows).toEqual([
    { ...alike, atMs: 0, latencies: { getP99Ms: 9, putP99Ms: 5 }, worstIn: ['getP99Ms'] },
    { ...alike, atMs: 1, latencies: { getP99Ms: 7, putP99Ms: 6 }, worstIn: ['putP99Ms'] },
  ]);
  expect(section).not.toHaveProperty('leastAvailableAtMs');
});

it('counts the requests that lack a partition, and those that fail as in their window', () => {
  const { values, section } = summarise(
    { availability: 1 },
    { availability: 0.8, failed: 30, unknown: 10 },
    { servable: 0.9 },
  );
  expect(values).toMatchObject({
    availability: { value: 1 - (1_000 + 2_000) / 20_000 },
    failed: { value: 2_250 },
    unknown: { value: 750 },
    goodputPerS: { value: expect.closeTo(17_000 / 150, 2) },
    worstAvailability: { value: 0.8 },
  });
  expect(section.leastAvailableAtMs).toBe(1);
});

it('counts the failures of an onset beyond those that the run counts for its seconds', () => {
  const measurements = measurementsOf(() => ({ availability: 0.9 }));
  const moments = trackerWith({ episodes: [episodeOf(QUIET, 100)], levels: [levelOf(QUIET, 100)] });
  measurements.cover(moments, true);
  const judged = measurements.worst;
  const onsets = [onsetAt(0, playedOnset({ failed: 300 }))];
  const { values } = summariseRequests(
    moments,
    1,
    partial({ measurements, onsets, judged, ends: { before: judged, after: judged } }),
    [],
    { value: 0 },
  );
  expect(values).toMatchObject({ failed: { value: 300 + 90 * 10 }, worstAvailability: { value: 0.4 } });
});

it.each([
  [500, 1_000, 7],
  [2_000, 2_000, 0],
])('takes the higher of a steady p99 of %d ms and that of an onset', (getP99Ms, value, atMs) => {
  const onsets = [onsetAt(7, playedOnset({ slow: 500 }))];
  const { values, section } = summarise({ getP99Ms }, { getP99Ms: 5 }, { onsets });
  expect(values['getP99Ms']?.value).toBeCloseTo(value, -1.5);
  expect(section.windows?.filter(({ worstIn }) => worstIn.includes('getP99Ms'))).toMatchObject([{ atMs }]);
});

it.each([
  ['a lighter window is thin', [2, null], [3, 8], { value: 8, atLeast: undefined }],
  ['its median is higher', [9, null], [3, 8], { value: 9, atLeast: true }],
  ['a harder window is thin', [2, 8], [3, null], { value: 8, atLeast: true }],
  ['a harder window has no gets', [2, 8], [null, null], { value: 8, atLeast: undefined }],
])('gives p99 exactly or as a bound: %s', (_name, quiet, busy, expected) => {
  const readings = ([getP50Ms = null, getP99Ms = null]: (number | null)[]) => ({ getP50Ms, getP99Ms });
  const { value, atLeast } = summarise(readings(quiet), readings(busy)).values['getP99Ms'] ?? {};
  expect({ value, atLeast }).toEqual(expected);
});

it('lists the worst p99 of some windows, and the latencies that the scenario names', () => {
  const windows = [1, 2].map((n) => ({ figures: figuresOf({ getP99Ms: 9 - n, getP50Ms: n, putP50Ms: n, failed: n }) }));
  expect(latenciesIn(partial(windows), ['getP50Ms', 'failed'])).toEqual({ getP99Ms: 8, getP50Ms: 2 });
});
