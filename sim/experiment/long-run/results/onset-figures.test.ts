import { expect, it } from 'vitest';
import { MINUTE_MS } from '../../../base/units.ts';
import { onsetAt, playedOnset } from '../testdata/made-up-onsets.ts';
import { latenciesInOnsets, latencyOfOnsets } from './onset-figures.ts';

const WEEK_MS = 7 * 24 * 60 * MINUTE_MS;
const STEADY = {
  endMs: WEEK_MS,
  sampleMs: undefined,
  requestsIn: (_fromMs: number, lengthMs: number) => lengthMs / 10,
};

// Five minutes have 30,000 requests, so their p99 is slow from 300 slow ones on.
it.each([
  ['one onset with 290 slow requests', 290, [0], WEEK_MS, 10],
  ['one with 310', 310, [0], WEEK_MS, 1_000],
  ['three with 110 each within five minutes', 110, [60, 160, 359], WEEK_MS, 1_000],
  ['three that are further apart', 110, [60, 160, 360], WEEK_MS, 10],
  ['one with 70 in a run of a minute', 70, [0], MINUTE_MS, 1_000],
])('gives p99 of the worst five minutes with %s', (_name, slow, seconds, measuredMs, p99Ms) => {
  const played = playedOnset({ slow });
  const onsets = seconds.map((second) => onsetAt(1_000 * second, played));
  expect(Number(latencyOfOnsets('getP99Ms', onsets, STEADY, measuredMs)?.value) / p99Ms).toBeCloseTo(1, 1);
});

// The onset is at 100 s, and has 1,000 requests. The other seconds have 10 each.
it.each([
  ['five minutes, which have 3,900', WEEK_MS, 39],
  ['a scenario of two minutes, which have 2,100, though its moves go on', 2 * MINUTE_MS, 21],
])('counts an onset in a burst of traffic by its share of the requests of %s', (_name, endMs, most) => {
  const requestsIn = (fromMs: number, lengthMs: number) => lengthMs / 100 + (fromMs <= 100_000 ? 900 : 0);
  const p99Ms = (slow: number) =>
    latencyOfOnsets('getP99Ms', [onsetAt(100_000, playedOnset({ slow }))], { ...STEADY, endMs, requestsIn }, WEEK_MS)
      ?.value;
  expect([p99Ms(most - 1), p99Ms(most + 1)]).toEqual([expect.closeTo(10, 0), expect.closeTo(1_000, -1.5)]);
});

it('counts all the requests that an onset has played, though the rates of a log flatten its burst', () => {
  // Five minutes have 3,000 requests, of which the rates give the onset 100. It has played 1,000.
  const log = { ...STEADY, requestsIn: (_fromMs: number, lengthMs: number) => lengthMs / 100 };
  const p99Ms = (slow: number) => latencyOfOnsets('getP99Ms', [onsetAt(0, playedOnset({ slow }))], log, WEEK_MS)?.value;
  expect([p99Ms(29), p99Ms(31)]).toEqual([expect.closeTo(10, 0), expect.closeTo(1_000, -1.5)]);
});

it('leaves the median, and figures that are no latency, to the steady windows', () => {
  const onsets = [onsetAt(0, playedOnset({ slow: 900 }))];
  expect(['getP50Ms', 'peakToMean'].map((name) => latencyOfOnsets(name, onsets, STEADY, WEEK_MS))).toEqual([
    undefined,
    undefined,
  ]);
});

it.each(['getP99Ms', 'worstP99Ms'])('blames %s on the slowest onset, not on the first', (name) => {
  const onsets = [onsetAt(0, playedOnset()), onsetAt(60_000, playedOnset({ slow: 500 }))];
  expect(latencyOfOnsets(name, onsets, STEADY, WEEK_MS)?.onset.atMs).toBe(60_000);
});

it('keeps the worst p99 at the p99 of the run, if an onset has too few requests for its own', () => {
  const onsets = [onsetAt(0, { ...playedOnset({ slow: 500 }), worstP99Ms: null })];
  expect(latencyOfOnsets('worstP99Ms', onsets, STEADY, WEEK_MS)?.value).toBeCloseTo(1_000, -1.5);
});

it('gives an event only the percentiles for which an onset has enough requests', () => {
  const onsets = [onsetAt(0, playedOnset()), onsetAt(1, playedOnset({ slow: 20 }))];
  expect(latenciesInOnsets(onsets, ['getP99Ms', 'putP99Ms'])).toEqual({ getP99Ms: expect.closeTo(1_000, -1.5) });
});
