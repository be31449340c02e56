import { likelySubject } from '../../../sim/record/schema.ts';
import {
  type AnimationClip,
  type AnimationMode,
  type ClipSpan,
  longestDurationMs,
  type PlayerPosition,
} from './clip.ts';
import type { RunAnimation } from './run-animation.ts';

/** A transfer rate of at least this share of the peak rate counts as near the peak. */
const NEAR_PEAK_SHARE = 0.75;

/** Whether the animation should show stored data or load to illustrate this figure. */
export function animationModeForFigure(figure: string): AnimationMode {
  return ['moves', 'fill', 'redundancy'].includes(likelySubject(figure)) ? 'data' : 'load';
}

/** The subject and the time that the player shows at first. */
export function initialPlayerPosition(animations: readonly RunAnimation[], figure: string): PlayerPosition {
  const isAboutData = animationModeForFigure(figure) === 'data';
  const subject = isAboutData && animations.every(({ data }) => data !== null) ? 'data' : 'load';
  return { subject, atMs: defaultPlayheadMs(animations, subject) };
}

/**
 * The time at which the player stands until the reader moves it, within a time window or else the whole run. For data
 * it is the end, since any earlier state misleads. For load it is the frame in which clients fare worst, or else, as in
 * a long run, the one with the busiest node.
 */
export function defaultPlayheadMs(
  animations: readonly RunAnimation[],
  subject: AnimationMode,
  window?: ClipSpan,
): number {
  const durationMs = longestDurationMs(animations);
  const endMs = Math.min(durationMs, window?.endMs ?? durationMs);
  if (subject === 'data') return endMs;
  const frames = animations.flatMap(({ frames: length, frameMs, warmupMs, clients, nodes, stepMs }) =>
    Array.from({ length }, (_, frame) => ({
      atMs: (frame + 0.5) * frameMs,
      failed: clients.failed[frame] ?? 0,
      slow: clients.answered?.slow[frame] ?? 0,
      p99Ms: clients.p99Ms[frame] ?? 0,
      busy: Math.max(0, ...nodes.map((node) => node.busyPercent[Math.floor(((frame + 0.5) * frameMs) / stepMs)] ?? 0)),
    })).filter(({ atMs }) => atMs >= (window?.startMs ?? warmupMs) && atMs <= endMs),
  );
  frames.sort((a, b) => b.failed - a.failed || b.slow - a.slow || b.p99Ms - a.p99Ms || b.busy - a.busy);
  return frames[0]?.atMs ?? endMs;
}

/**
 * The last time after `fromMs` at which data moves at nearly its peak rate; undefined if no data moves. By then the
 * columns show best where the data goes.
 */
export function peakMoveRateAtMs(clips: readonly AnimationClip[], fromMs = 0): number | undefined {
  const totalAt = (atMs: number) =>
    clips.reduce((sum, { movedBytesPerS, frameMs }) => sum + (movedBytesPerS[Math.floor(atMs / frameMs)] ?? 0), 0);
  const moments = clips
    .flatMap(({ frames, frameMs }) => Array.from({ length: frames }, (_, frame) => (frame + 0.5) * frameMs))
    .filter((atMs) => atMs >= fromMs)
    .map((atMs) => ({ atMs, bytesPerS: totalAt(atMs) }));
  const peak = Math.max(0, ...moments.map(({ bytesPerS }) => bytesPerS));
  const near = moments.filter(({ bytesPerS }) => bytesPerS >= NEAR_PEAK_SHARE * peak);
  return peak > 0 ? Math.max(...near.map(({ atMs }) => atMs)) : undefined;
}

/** The times to which the player can step: where faults, phases and moves start and end, and where hotspots start. */
export function eventTimes(animations: readonly RunAnimation[], subject: AnimationMode): number[] {
  return animations
    .flatMap((animation) => {
      const { faults, phases, moves, durationMs } = animation;
      const ending = animation.data?.ending;
      return [
        ...[...faults, ...phases].flatMap(({ startMs, endMs }) => [startMs, endMs]),
        ...[...(subject === 'load' ? animation.hotspots : []), ...moves.slice(0, 1)].map(({ startMs }) => startMs),
        ...(subject === 'data' && ending?.kind === 'done' ? [ending.atMs] : []),
      ].filter((atMs) => atMs < durationMs);
    })
    .sort((a, b) => a - b);
}
