import { expect, it } from 'vitest';
import type { LongRunRecord } from '../../../record/schema.ts';
import type { LongRun } from '../long-run.ts';
import type { Episode } from '../observers/episodes.ts';
import { momentWith, type Parts, partial } from '../testdata/made-up.ts';
import { onsetAt, playedOnset } from '../testdata/made-up-onsets.ts';
import { episodeOf, measurementsOf, trackerWith } from '../testdata/made-up-windows.ts';
import type { Onset } from '../windows/onsets.ts';
import { incidentsOf } from './incidents.ts';

/** An episode that a fault begins, and that moves 5 bytes in 100 ms. */
function episode(sinceMs: number, changes: Partial<Episode> & { readonly faultEndMs?: number } = {}) {
  const endMs = sinceMs + 100;
  const fill = { peak: 0.5, after: 0.4 };
  return { sinceMs, recoveredMs: endMs, untilMs: endMs, fill, ...changes };
}

/** Moves begin up to 30 ms after their cause. The window of the episode at N ms has a p99 of N + 1 ms. */
function incidents(
  all: ReturnType<typeof episode>[],
  record: Parts<LongRunRecord> = {},
  spans: [number, number][] = all.map(({ sinceMs, untilMs }) => [sinceMs, untilMs]),
  onsets: Onset[] = [],
) {
  const episodes = all.map(({ sinceMs }) => episodeOf(momentWith({ atMs: sinceMs, sinceMs, perS: 1 + sinceMs })));
  for (const each of episodes) each.leastServable = 0.5;
  const moments = trackerWith({ episodes });
  const measurements = measurementsOf((atMs) => ({ getP99Ms: atMs + 1, availability: atMs === 0 ? 1 : 0.8 }));
  measurements.cover(moments, true);
  const timeline = {
    latestCauseMs: () => 1_000,
  };
  const steps = spans.map(([atMs, endMs]) => ({ atMs, endMs, bytes: 5, arrivals: [], sources: [] }));
  const run = partial<LongRun>({
    servedMs: 2_050,
    start: { settings: { settleMs: 10, planEveryMs: 10 } },
    observed: { moments, episodes: { all }, moves: { timeline } },
  });
  const events = all.map(({ sinceMs, faultEndMs }) => ({
    atMs: sinceMs,
    fault: faultEndMs ? { endMs: faultEndMs } : {},
  }));
  return incidentsOf(run, partial({ events, assumed: {}, endMs: 0, ...record }), { measurements, onsets }, steps, []);
}

it('gives each event its own row, which ends with the run at the latest', () => {
  const alike = { movedBytes: 5, tookMs: 100, fill: { peak: 0.5, after: 0.4 } };
  expect(incidents([episode(0), episode(2_000)])).toEqual([
    { ...alike, atMs: 0, endMs: 100, events: [0], latencies: { getP99Ms: 1 }, worstAvailability: 0.5 },
    { ...alike, atMs: 2_000, endMs: 2_050, events: [1], latencies: { getP99Ms: 2_001 }, worstAvailability: 0.4 },
  ]);
});

it('sums up events that overlap', () => {
  const all = [episode(0, { fill: { peak: 0.9, after: 0.8 } }), episode(50)];
  expect(incidents(all)).toMatchObject([
    {
      endMs: 150,
      events: [0, 1],
      movedBytes: 10,
      tookMs: 150,
      latencies: { getP99Ms: 51 },
      fill: { peak: 0.9, after: 0.4 },
    },
  ]);
});

it.each([
  [130, {}, 1],
  [131, {}, 2],
  [500, { faultEndMs: 500 }, 1],
  [501, { faultEndMs: 500 }, 2],
])('parts an event at %d ms from the one before, %j, once that is over', (atMs, first, count) => {
  expect(incidents([episode(0, first), episode(atMs)])).toHaveLength(count);
});

it('sums the steps of an incident, without the calm between them', () => {
  const tookMs = (...steps: [number, number][]) =>
    incidents([episode(1_000, { faultEndMs: 1_900 })], {}, steps)[0]?.tookMs;
  expect(tookMs([1_000, 1_040], [1_900, 1_930])).toBe(70);
  expect(tookMs()).toBeUndefined();
});

it('blames stuck moves on the event that caused them, but not a refused order', () => {
  const unfinished = (record: Parts<LongRunRecord>) =>
    incidents([episode(0), episode(1_000), episode(2_000)], record).flatMap((each) =>
      each.isUnfinished ? each.atMs : [],
    );
  expect(unfinished({ obstacle: { kind: 'paused' } })).toEqual([1_000]);
  expect(unfinished({ obstacle: { kind: 'refused' } })).toEqual([]);
  expect(unfinished({})).toEqual([]);
});

it('gives an event the worst moment of its own onset, and keeps the time after it apart', () => {
  const onsets = [onsetAt(2_000, playedOnset({ failed: 400 }))];
  const [first, second] = incidents([episode(0), episode(2_000)], {}, [], onsets);
  expect(first).not.toHaveProperty('onset');
  expect(second).toMatchObject({
    worstAvailability: 0.2,
    latencies: { getP99Ms: 2_001 },
    onset: { availabilityAfter: 0.4 },
  });
});
