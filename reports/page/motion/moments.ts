import { meanOf } from '../../../sim/collections.ts';
import type { Film } from './film.ts';
import { frameAt } from './scene.ts';

const MEASURES = {
  latency: ({ clients }, frame) => clients.p99Ms[frame] ?? null,
  failures: ({ clients }, frame) => clients.failed[frame] ?? 0,
  moves: ({ movedBytesPerS }, frame) => movedBytesPerS[frame] ?? 0,
  load: ({ nodes }, frame) => {
    const busy = nodes.filter(({ isData }) => isData).map(({ busyPercent }) => busyPercent[frame] ?? 0);
    return Math.max(0, ...busy) - (meanOf(busy) ?? 0);
  },
} satisfies Record<string, (film: Film, frame: number) => number | null>;

/** A quantity of a film that stands for the deciding figure when the opening moment is chosen. */
export type Measure = keyof typeof MEASURES;

/**
 * Differences are averaged with this many frames on each side, so that one outlier request does not decide the moment.
 */
const NEIGHBOURS = 2;

export function measureForFigure(figure: string): Measure {
  if (/moved|balance|redundancy|repair|replicated|owned|stored/i.test(figure)) return 'moves';
  if (/availab|goodput|fail|lost/i.test(figure)) return 'failures';
  return /peakToMean|cov$|jain|gini|busy|hotspot/i.test(figure) ? 'load' : 'latency';
}

/**
 * The moment after warm-up at which the worse of two runs is furthest above the other in this measure. For a single run
 * it is the peak. If the measure is zero throughout, latency is used instead.
 */
export function momentOfLargestDifference(films: readonly Film[], measure: Measure = 'latency'): number {
  const [film, other] = films;
  if (film === undefined) return 0;
  const endMs = Math.min(film.durationMs, other?.durationMs ?? Number.POSITIVE_INFINITY);
  const times = Array.from({ length: film.frames }, (_, frame) => (frame + 0.5) * film.frameMs).filter(
    (atMs) => atMs >= film.warmupMs && atMs < endMs,
  );
  const gaps = times.map((atMs) => {
    const [ours, theirs] = [film, other].map((each) => (each ? MEASURES[measure](each, frameAt(each, atMs)) : 0));
    return ours == null || theirs == null ? 0 : ours - theirs;
  });
  if (gaps.every((gap) => gap === 0)) {
    const isAbsent = times.every((atMs) => !MEASURES[measure](film, frameAt(film, atMs)));
    if (isAbsent && measure !== 'latency') return momentOfLargestDifference(films);
    if (other !== undefined) return momentOfLargestDifference([film], measure);
  }
  const sign = Math.sign(meanOf(gaps) ?? 0) || 1;
  const scores = gaps.map((gap, i) => {
    const around = meanOf(gaps.slice(Math.max(0, i - NEIGHBOURS), i + NEIGHBOURS + 1)) ?? 0;
    return Math.min(sign * gap, sign * around);
  });
  return times[scores.indexOf(Math.max(...scores))] ?? 0;
}

/** The moment after `fromMs` at which the most data moves while partitions are degraded; undefined if none does. */
export function busiestRepairMs(films: readonly Film[], fromMs: number): number | undefined {
  const frames = films.flatMap(({ movedBytesPerS, degraded, frameMs }) =>
    movedBytesPerS.map((bytes, frame) => ({ atMs: (frame + 0.5) * frameMs, bytes: degraded[frame] ? bytes : 0 })),
  );
  return frames.filter(({ atMs, bytes }) => atMs >= fromMs && bytes > 0).sort((a, b) => b.bytes - a.bytes)[0]?.atMs;
}

/** The times to which the player can step: starts and ends of faults, starts of hotspots, and the first move. */
export function eventTimes(films: readonly Film[]): number[] {
  return films
    .flatMap(({ faults, hotspots, moves, durationMs }) =>
      [
        ...faults.flatMap(({ startMs, endMs }) => [startMs, endMs]),
        ...[...hotspots, ...moves.slice(0, 1)].map(({ startMs }) => startMs),
      ].filter((atMs) => atMs < durationMs),
    )
    .sort((a, b) => a - b);
}
