import { HOUR_MS, MINUTE_MS } from '../../base/units.ts';
import type { LoadPlan, NetGrowth, RequestRates } from '../load-plan.ts';

/**
 * One load over unlimited time. Its time is cut in two ways: a *slice* has one rate, and a *step* is as fine as the
 * flows of a long run follow the load. A quick cycle has many slices in one step.
 */
export interface LoadCourse {
  /** The time after which the load repeats; 0 if it does not. */
  readonly cycleMs: number;
  /** The same within one step. */
  readonly quickCycleMs: number;
  readonly growth: NetGrowth;
  /** Set for a log or a profile. For a longer period, {@link writtenKeys} is an estimate that can be too low. */
  readonly knownWritesMs?: number | undefined;
  /** Set if this course has only the mean rate of a load that changes: the course with those changes. */
  readonly inParts?: LoadCourse | undefined;
  ratesAt(atMs: number): RequestRates;
  sliceEndMs(atMs: number): number;
  stepEndMs(atMs: number): number;
  /** Two periods with the same name spread their requests over the keys alike. */
  keyPatternIn(fromMs: number, lengthMs: number): string;
  /** A part of the load, on a clock that starts at `fromMs`. */
  part(fromMs: number, lengthMs: number): LoadPart;
  /** About so many requests that show which keys a period asks for. Their times mean nothing. */
  sample(fromMs: number, lengthMs: number, requests: number): LoadPlan;
  /** How many different keys are written in a period with so many requests. */
  writtenKeys(fromMs: number, lengthMs: number, requests: number): number;
}

export interface LoadPart {
  readonly plan: LoadPlan;
  /** Set if the load begins within the part. */
  readonly startMs?: number | undefined;
}

export const NO_REQUESTS: RequestRates = { perS: 0, hotKeyPerS: 0, bytesPerS: 0 };

/** Keeps a time that was computed as a boundary from falling just before that boundary. */
export const ROUNDING_MS = 1e-3;

/** A load while it sends nothing. */
export const SILENCE: LoadPart = {
  plan: {
    durationMs: 0,
    expectedRequests: 0,
    keyCount: 0,
    keySpace: [],
    source: () => ({ next: () => undefined }),
    describe: () => 'no requests at this time',
  },
};

/** The first time after `atMs` that is a whole number of intervals from `originMs`. */
export function nextTick(atMs: number, originMs: number, everyMs: number): number {
  if (everyMs === Infinity) return Infinity;
  return originMs + everyMs * (Math.floor((atMs + ROUNDING_MS - originMs) / everyMs) + 1);
}

/** The length of the steps in which flows follow a cycle. Under a cycle of minutes they take its mean. */
export function stepOfCycle(cycleMs: number): number {
  if (cycleMs < HOUR_MS) return Infinity;
  const stepMs = Math.min(HOUR_MS, Math.max(10 * MINUTE_MS, cycleMs / 24));
  return cycleMs / Math.round(cycleMs / stepMs);
}
