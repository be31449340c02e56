import { mapValues } from '../../../base/collections.ts';
import { definitionOf } from '../../../record/schema.ts';
import type { LongRunInput } from '../input.ts';
import type { Moment } from '../moment.ts';
import { EpisodeMoments, type MomentTracker } from '../observers/moments.ts';
import { Measurements } from '../windows/measurements.ts';
import type { PlayedWindow, WindowPlayer } from '../windows/window-player.ts';
import { conditionWith, momentWith, type Parts, partial, type ScenarioChanges, smallVariant } from './made-up.ts';

export type Readings = Readonly<Record<string, number | null>>;

export function figuresOf(readings: Readings): PlayedWindow['figures'] {
  return mapValues(readings, (value, name) => {
    const { label = name, unit = 'count', better = 'lower' } = definitionOf(name);
    return { label, unit, better, value };
  });
}

/**
 * Measurements whose windows of 10 s are not played. Each has the readings that are given for its moment's time.
 *
 * @param settled - The availability once the latency limit has acted. If it is given, all windows are throttled, and
 *   the later ones begin worse.
 */
export function measurementsOf(readingsAt: (atMs: number) => Readings, changes?: ScenarioChanges, settled?: number) {
  const peak = { atMs: 777, intensity: momentWith({ perS: 5_000 }).intensity };
  const course = {
    loads: [{ name: '' }],
    isSteady: false,
    peak,
    intensityAt: () => ({ perS: 1, byLoad: [1] }),
    endMs: Infinity,
    requestsIn: (_fromMs: number, lengthMs: number) => lengthMs,
  };
  const player = partial<WindowPlayer>({
    play: (snapshot, _course, atMs) => ({
      snapshot,
      plan: { course, fromMs: atMs, limitMs: 10_000, durationMs: 10_000, expectedRequests: 500 },
      figures: figuresOf(readingsAt(atMs)),
      isThrottled: settled !== undefined,
    }),
    playUntilSettled: (_snapshot, { fromMs }, purpose) => ({
      requests: { availabilityOf: () => settled, percentile: (name: string) => (name === 'getP99Ms' ? 500 : null) },
      hasEvenTraffic: true,
      onset: { lengthMs: 15_000, worstAvailability: 1 / (1 + fromMs), purpose },
    }),
  });
  return new Measurements(
    player,
    partial<LongRunInput>({ scenario: smallVariant(changes).scenario, traffic: { course } }),
  );
}

/** An episode that begins with its only moment. */
export function episodeOf(moment: Moment, seconds = 60): EpisodeMoments {
  const episode = new EpisodeMoments(moment.sinceMs);
  episode.offer(moment, conditionWith());
  episode.seconds = seconds;
  return episode;
}

export function trackerWith(parts: Parts<MomentTracker>): MomentTracker {
  return partial({ episodes: [], calm: { hardest: [] }, levels: [], afterwards: {}, ...parts });
}
