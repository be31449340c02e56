import { expect, it } from 'vitest';
import { itemAt } from '../../../base/collections.ts';
import { conditionWith, momentWith, NO_COPYING } from '../testdata/made-up.ts';
import { episodeOf, measurementsOf, trackerWith } from '../testdata/made-up-windows.ts';
import { type Measurements, meanSuccess } from './measurements.ts';

const playedAt = ({ all }: Measurements) => all.map(({ moment }) => moment.atMs);
const episodesAt = (rates: number[]) => rates.map((perS, atMs) => episodeOf(momentWith({ atMs, sinceMs: atMs, perS })));

it('gives an episode an earlier window only if that is alike and as hard', () => {
  const measurements = measurementsOf(() => ({}));
  const episodes = episodesAt([100, 90, 110, 50]);
  measurements.cover(trackerWith({ episodes }), true);
  expect(episodes.map((episode) => measurements.of(episode).map(({ moment }) => moment.atMs))).toEqual([
    [0],
    [0],
    [2],
    [3],
  ]);
  expect(episodes.flatMap((episode) => measurements.boundsOf(episode))).toEqual([]);
});

it.each([
  [1, 12, 1],
  [0.9, 13, 0],
])('lets a harder window stand in after twelve, if none of its requests failed: %d', (availability, count, bounds) => {
  const measurements = measurementsOf(() => ({ availability }));
  const episodes = episodesAt(Array.from({ length: 13 }, (_, i) => 1e6 / (1 << i)));
  measurements.cover(trackerWith({ episodes }), true);
  expect([measurements.all.length, measurements.boundsOf(itemAt(episodes, 12)).length]).toEqual([count, bounds]);
});

it('plays an episode of under 4 s only for a peak of the traffic', () => {
  const measurements = measurementsOf(() => ({}));
  const episodes = [
    episodeOf(momentWith({ atMs: 0 }), 4),
    episodeOf(momentWith({ atMs: 1, slowdown: 9 }), 3.9),
    episodeOf(momentWith({ atMs: 2, perS: 200 }), 3.9),
  ];
  measurements.cover(trackerWith({ episodes }), true);
  expect(playedAt(measurements)).toEqual([0, 2]);
  expect(episodes.map((episode) => measurements.of(episode).length)).toEqual([1, 0, 0]);
});

it('probes only copying that gets in the clients’ way', () => {
  const episodes = [0, 0.2].map((contention, atMs) =>
    episodeOf(momentWith({ atMs, isDisturbed: true, copying: { ...NO_COPYING, contention } })),
  );
  const probes = measurementsOf(() => ({})).probe(trackerWith({ episodes }));
  expect(probes.map(({ moment }) => moment.atMs)).toEqual([1]);
});

it.each([
  [{ availability: 1, allP99Ms: 109 }, 0],
  [{ availability: 1, allP99Ms: 111 }, 1],
  [{ availability: 0.99, allP99Ms: 5 }, 1],
])('shows a later window only if more fails, or p99 is a tenth higher: %j', (later, atMs) => {
  const measurements = measurementsOf((ms) => (ms === 0 ? { availability: 1, allP99Ms: 100 } : later));
  for (const ms of [0, 1]) measurements.measure(momentWith({ atMs: ms }));
  expect(measurements.worst.moment.atMs).toBe(atMs);
});

it.each([
  [0.5, 0.9, 0.9],
  [0.97, 0.95, 0.95],
  [0.5, 0.4, 0.5],
  [0.5, undefined, 0.5],
])('counts a window in which %d succeed at first, and %s once throttled, with %d', (availability, settled, share) => {
  expect(measurementsOf(() => ({ availability }), {}, settled).measure(momentWith()).success).toEqual([share]);
});

it('takes the percentiles of a throttled window from its steady state, and its first seconds once as an onset', () => {
  const measurements = measurementsOf(() => ({ getP99Ms: 2_000, worstP99Ms: 4_000 }), {}, 1);
  const moments = [0, 60_000].map((sinceMs) => momentWith({ atMs: sinceMs + 5, sinceMs }));
  measurements.cover(trackerWith({ episodes: moments.map((moment) => episodeOf(moment)) }), true);
  expect(measurements.all).toMatchObject([{ figures: { getP99Ms: { value: 500 }, worstP99Ms: { value: 4_000 } } }]);
  expect(measurements.onsets).toMatchObject([
    { atMs: 5, faultsAtMs: [0] },
    { atMs: 60_005, faultsAtMs: [60_000] },
  ]);
});

it.each([
  [1, 5],
  [0.98, 9],
])('takes a later start that is worse only if requests go on failing: with %d, that of %d ms', (settled, atMs) => {
  const measurements = measurementsOf(() => ({ availability: 0.98 }), {}, settled);
  const episode = episodeOf(momentWith({ atMs: 5, sinceMs: 1 }));
  episode.offer(momentWith({ atMs: 9, sinceMs: 1, perS: 900 }), conditionWith());
  measurements.cover(trackerWith({ episodes: [episode] }), true);
  expect(measurements.all).toHaveLength(2);
  expect(measurements.onsets).toMatchObject([{ atMs }]);
});

it.each([
  [1, [5]],
  [0.4, [5, 9]],
])('gives an episode a further window of its own time only if requests fail there: %d', (availability, times) => {
  const measurements = measurementsOf((atMs) => ({ availability: atMs === 5 ? 1 : availability }));
  const episode = episodeOf(momentWith({ atMs: 5, sinceMs: 1 }));
  const last = momentWith({ atMs: 9, sinceMs: 1 });
  episode.offer(last, conditionWith());
  measurements.cover(trackerWith({ episodes: [episode] }), true);
  const calm = momentWith({ atMs: 12, sinceMs: 1 });
  for (const moment of [last, calm, momentWith({ atMs: 20, sinceMs: 15 })]) measurements.measure(moment);
  expect(measurements.of(episode).map(({ moment }) => moment.atMs)).toEqual(times);
});

it.each([
  [0.98, ['failures', 'failures', 'failures', 'failures', 'pace']],
  [1, ['pace', 'pace', 'pace', 'pace', 'pace']],
])('counts bursts in at most four throttled windows, and only if requests fail: %d', (availability, purposes) => {
  const measurements = measurementsOf(() => ({ availability }), {}, availability);
  const onsets = purposes.map((_, i) => measurements.measure(momentWith({ atMs: i + 1 })).onset);
  expect(onsets).toMatchObject(purposes.map((purpose) => ({ purpose })));
});

it('plays a layout again only under other rates', () => {
  const measurements = measurementsOf(() => ({}));
  const { snapshot } = measurements.measure(momentWith());
  const fromMsOf = (perS: number, down: string[]) =>
    measurements.playUnderTrafficOf(momentWith({ atMs: 7, perS }), { ...snapshot, down }).plan.fromMs;
  expect([fromMsOf(102, []), fromMsOf(110, []), fromMsOf(102, ['a'])]).toEqual([0, 7, 7]);
  // Near the traffic's peak of 5,000 requests/s, all variants take the same seconds.
  expect([fromMsOf(4_800, []), fromMsOf(4_700, [])]).toEqual([777, 7]);
});

it('weights the success of loads by their rates', () => {
  const moment = momentWith({ intensity: { ...momentWith().intensity, byLoad: [75, 25] } });
  expect(meanSuccess({ moment, success: [1, 0.5] })).toBe(0.875);
});
