import { sum } from 'simple-statistics';
import { meanOf } from '../../../sim/collections.ts';
import { likelySubject } from '../../../sim/record/schema.ts';
import { runsOfEqualValues } from '../../charts/data/bins.ts';
import {
  type AnimationClip,
  type AnimationMode,
  clipForMode,
  frameIndexAt,
  longestDurationMs,
  type PlayerPosition,
  shouldChartOutcomes,
} from './clip.ts';
import type { RunAnimation } from './run-animation.ts';

const MEASURES = {
  latency: ({ clients }, frame) => clients.p99Ms[frame] ?? null,
  failures: ({ clients }, frame) => clients.failed[frame] ?? 0,
  load: ({ nodes }, frame) => {
    const busy = nodes.filter(({ role }) => role === 'data').map(({ busyPercent }) => busyPercent[frame] ?? 0);
    return Math.max(0, ...busy) - (meanOf(busy) ?? 0);
  },
} satisfies Record<string, (animation: RunAnimation, frame: number) => number | null>;

/** A per-frame metric that approximates the deciding figure, for choosing the animation's initial moment. */
type Measure = keyof typeof MEASURES;

/**
 * Differences are averaged with this many frames on each side, so that one outlier request does not decide the moment.
 */
const NEIGHBOURS = 2;
/** A frame belongs to a period of high scores if its score is at least this share of the peak. */
const STRETCH_SHARE = 0.25;

/** When the worst moment is chosen, a lost request counts as this many slow ones. */
const LOST_WEIGHT = 10;

/** A transfer rate of at least this share of the peak rate counts as near the peak. */
const NEAR_PEAK_SHARE = 0.75;

/** Whether the animation should show stored data or load to illustrate this figure. */
export function animationModeForFigure(figure: string): AnimationMode {
  return ['moves', 'fill', 'redundancy'].includes(likelySubject(figure)) ? 'data' : 'load';
}

/**
 * The subject and the time that the player shows at first. A long run opens on its data if that is all there is to see.
 */
export function initialPlayerPosition(animations: readonly RunAnimation[], figure: string): PlayerPosition {
  const isWorthHours = ({ hours, data }: RunAnimation) =>
    hours && (hours.hotspots.length > 0 || data?.ending.kind === 'none');
  if (
    animationModeForFigure(figure) === 'load' &&
    animations.every(({ hours }) => hours) &&
    animations.some(isWorthHours)
  )
    return { subject: 'hours', atMs: defaultPlayheadMs(animations, 'hours') };
  const isAboutData = animationModeForFigure(figure) === 'data' || animations.some(({ data }) => data?.long);
  const subject = isAboutData && animations.every(({ data }) => data !== null) ? 'data' : 'load';
  return { subject, atMs: defaultPlayheadMs(animations, subject, figure) };
}

/** The time that the player shows by default: the peak of harm or difference for load, or of movement for data. */
export function defaultPlayheadMs(animations: readonly RunAnimation[], subject: AnimationMode, figure = ''): number {
  if (subject === 'load')
    return worstMomentMs(animations) ?? momentOfLargestDifference(animations, measureForFigure(figure));
  const clips = animations.map((animation) => clipForMode(animation, subject));
  // The frame that holds the window may begin before the fault that the window follows.
  if (subject === 'hours')
    return Math.min(longestDurationMs(clips), (animations[0]?.windowAtMs ?? 0) + (clips[0]?.frameMs ?? 0));
  return peakMoveRateAtMs(clips) ?? longestDurationMs(clips);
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

/** The moment at which the most requests are harmed, in the run that suffers most; undefined without an incident. */
function worstMomentMs(animations: readonly RunAnimation[]): number | undefined {
  if (!shouldChartOutcomes(animations)) return undefined;
  const runs = animations.map(({ clients: { failed, answered }, frameMs, warmupMs }) => ({
    frameMs,
    harm: failed.map((lost, frame) =>
      frame * frameMs < warmupMs ? 0 : LOST_WEIGHT * lost + (answered?.slow[frame] ?? 0),
    ),
  }));
  const [worst] = runs.filter(({ harm }) => harm.some(Boolean)).sort((a, b) => sum(b.harm) - sum(a.harm));
  return worst && (peakOfLargestStretch(worst.harm) + 0.5) * worst.frameMs;
}

function measureForFigure(figure: string): Measure {
  const subject = likelySubject(figure);
  if (['losses', 'goodput', 'durability'].includes(subject)) return 'failures';
  return subject === 'load' ? 'load' : 'latency';
}

/**
 * The moment after warm-up at which the worse of two runs is furthest above the other in this measure. For a single run
 * it is the peak. If the measure is zero throughout, latency is used instead.
 */
function momentOfLargestDifference(animations: readonly RunAnimation[], measure: Measure = 'latency'): number {
  const [animation, other] = animations;
  if (animation === undefined) return 0;
  const endMs = Math.min(animation.durationMs, other?.durationMs ?? Number.POSITIVE_INFINITY);
  const times = Array.from({ length: animation.frames }, (_, frame) => (frame + 0.5) * animation.frameMs).filter(
    (atMs) => atMs >= animation.warmupMs && atMs < endMs,
  );
  const gaps = times.map((atMs) => {
    const ours = MEASURES[measure](animation, frameIndexAt(animation, atMs));
    const theirs = other ? MEASURES[measure](other, frameIndexAt(other, atMs)) : 0;
    return ours == null || theirs == null ? 0 : ours - theirs;
  });
  if (gaps.every((gap) => gap === 0)) {
    const isAbsent = times.every((atMs) => !MEASURES[measure](animation, frameIndexAt(animation, atMs)));
    if (isAbsent && measure !== 'latency') return momentOfLargestDifference(animations);
    if (other !== undefined) return momentOfLargestDifference([animation], measure);
  }
  const sign = Math.sign(meanOf(gaps) ?? 0) || 1;
  const scores = gaps.map((gap, i) => {
    const around = meanOf(gaps.slice(Math.max(0, i - NEIGHBOURS), i + NEIGHBOURS + 1)) ?? 0;
    return Math.min(sign * gap, sign * around);
  });
  return times[peakOfLargestStretch(scores)] ?? 0;
}

/**
 * The index of the peak within the period of high scores that has the largest sum, so that lasting harm outweighs a
 * short spike.
 */
function peakOfLargestStretch(scores: readonly number[]): number {
  const peak = Math.max(...scores);
  const [largest] = runsOfEqualValues(scores.map((score) => score >= STRETCH_SHARE * peak))
    .filter(({ value }) => value)
    .map(({ from, to }) => ({ from, part: scores.slice(from, to) }))
    .sort((a, b) => sum(b.part) - sum(a.part));
  return largest === undefined ? scores.indexOf(peak) : scores.indexOf(Math.max(...largest.part), largest.from);
}

/** The times to which the player can step: where faults, phases and moves start and end, and where hotspots start. */
export function eventTimes(animations: readonly RunAnimation[], subject: AnimationMode): number[] {
  return animations
    .flatMap((animation) => {
      const { faults, phases, moves, durationMs } = clipForMode(animation, subject);
      const ending = animation.data?.ending;
      return [
        ...[...faults, ...phases].flatMap(({ startMs, endMs }) => [startMs, endMs]),
        ...[...(subject === 'load' ? animation.hotspots : []), ...moves.slice(0, 1)].map(({ startMs }) => startMs),
        ...(subject === 'data' && ending?.kind === 'done' ? [ending.atMs] : []),
      ].filter((atMs) => atMs < durationMs);
    })
    .sort((a, b) => a - b);
}
