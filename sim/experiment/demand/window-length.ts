import { SECOND_MS } from '../../base/units.ts';
import type { Intensity, TrafficCourse, TrafficPart } from '../../traffic/course/traffic-course.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import { simulatedTrafficSpan } from '../real-size.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import { requestRatePerS } from './demand.ts';

/** The most requests that a window of a long run aims for. */
export const MAX_WINDOW_REQUESTS = 120_000;
/** The p99 of so many requests is within some percent of that of the longest window. */
export const PRECISE_REQUESTS = 20_000;
/** A window goes on past a change of the traffic until it has this many requests. */
const MIN_REQUESTS = 500;
/** A queue that keeps growing needs this long to show as an overload. */
export const MIN_WINDOW_MS = 4_000;
/** A change of the rates by this share ends a window, so that calm seconds do not dilute a burst. */
const MAX_RATE_CHANGE = 0.15;
/** A window reaches only this little into heavier traffic, which is that of another moment. */
const MAX_RISE = 1.02;

/** The time in which the traffic sends enough requests to measure latency, in whole seconds. */
export function timeForEnoughRequests(
  scenario: TrialScenario,
  plan: TrafficPlan,
  requests = MAX_WINDOW_REQUESTS,
): number {
  return Math.max(MIN_WINDOW_MS, SECOND_MS * Math.ceil(requests / requestRatePerS(scenario, plan)));
}

/** The traffic of a window that measures one moment, with its warm-up. */
export function trafficOfWindow(
  scenario: TrialScenario,
  course: TrafficCourse,
  atMs: number,
  requests = MAX_WINDOW_REQUESTS,
): TrafficPart {
  const within = (limitMs: number) => {
    const { duration, warmup } = simulatedTrafficSpan(scenario, limitMs);
    if (course.isSteady) return course.part(0, duration);
    const { fromMs, lengthMs } = spanAround(course, atMs, duration - warmup);
    const leadMs = Math.min(warmup, lengthMs / 3);
    // A warm-up under heavier traffic would leave its queues to a window that stands for calmer hours.
    const rateAt = (ms: number) => course.intensityAt(ms).perS;
    const isLeadHeavier = Math.max(rateAt(fromMs - leadMs), rateAt(fromMs - 1)) > (1 + MAX_RATE_CHANGE) * rateAt(atMs);
    return isLeadHeavier ? course.part(fromMs, lengthMs) : course.part(Math.max(0, fromMs - leadMs), leadMs + lengthMs);
  };
  const longest = within(scenario.duration);
  const enoughMs = timeForEnoughRequests(scenario, longest, requests);
  return enoughMs < longest.durationMs ? within(enoughMs) : longest;
}

/** The seconds around a moment that have about its traffic. */
function spanAround(course: TrafficCourse, atMs: number, maxMs: number) {
  const own = course.intensityAt(atMs);
  const inSecondFrom = (ms: number) => course.intensityAt(ms + SECOND_MS / 2);
  let fromMs = atMs;
  let lengthMs = 0;
  let requests = 0;
  const extend = (side: 'end' | 'start', accepts: (intensity: Intensity) => boolean) => {
    while (lengthMs < maxMs) {
      const nextMs = side === 'end' ? fromMs + lengthMs : fromMs - SECOND_MS;
      if (nextMs < 0 || nextMs >= (course.sampleMs ?? Infinity) || !accepts(inSecondFrom(nextMs))) return;
      fromMs = Math.min(fromMs, nextMs);
      lengthMs += SECOND_MS;
      requests += inSecondFrom(nextMs).perS;
    }
  };
  const isAlike = (other: Intensity) =>
    lengthMs === 0 || (other.perS <= MAX_RISE * own.perS && differenceOf(own, other) <= MAX_RATE_CHANGE * own.perS);
  const isNeeded = ({ perS }: Intensity) =>
    lengthMs < MIN_WINDOW_MS || (requests < MIN_REQUESTS && perS <= 2 * own.perS);
  for (const accepts of [isAlike, isNeeded]) for (const side of ['end', 'start'] as const) extend(side, accepts);
  return { fromMs, lengthMs: Math.min(lengthMs, maxMs) };
}

/** The largest difference of two intensities, in requests per second. */
export function differenceOf(a: Intensity, b: Intensity): number {
  const partsOf = ({ hotKeyPerS, byLoad, mixPerS }: Intensity) => [hotKeyPerS, ...byLoad, ...mixPerS];
  const others = partsOf(b);
  return Math.max(...partsOf(a).map((perS, i) => Math.abs(perS - (others[i] ?? 0))));
}
