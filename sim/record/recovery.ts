import type { Measured } from './figures.ts';
import type { LatencyTrack } from './latency-track.ts';

/** The p99 has recovered if it is below this multiple of its level before the faults. */
const RECOVERED = 1.5;
/** The share of failed and unknown operations may exceed its level before the faults by this much. */
const MORE_BAD = 0.01;
/** Both must hold for this many consecutive buckets. */
const STEADY_BUCKETS = 3;

/** Lower bound of a time that had not ended when the run did. */
export interface AtLeast {
  readonly atLeast: number;
}

/**
 * Time in ms from the end of the last fault until latency and failures of clients are back at their earlier level. A lower
 * bound if they never are; null if no fault ended, or there is nothing before it to compare with.
 */
export function timeToRecoverMs(run: Measured): number | AtLeast | null {
  const { phases, faults, buckets, durationMs, track, runState } = run;
  const before = phases.find(({ name }) => name === 'before');
  const ends = faults.flatMap(({ endMs }) => endMs ?? []);
  const endMs = Math.max(...ends);
  if (before === undefined || before.p99Ms === null || ends.length === 0 || endMs >= durationMs) return null;
  // While most requests are still waiting to fail, the few that succeed may look healthy for a moment.
  if (runState === 'metastable') return { atLeast: durationMs - endMs };
  const limits = {
    p99Ms: RECOVERED * before.p99Ms,
    badShare: (before.failed + before.unknown) / before.requests + MORE_BAD,
  };
  for (let i = Math.ceil(endMs / buckets.widthMs); i + STEADY_BUCKETS <= buckets.count; i++) {
    if (steadyFrom(i, track, limits)) return Math.max(0, buckets.startMs(i) - endMs);
  }
  return { atLeast: durationMs - endMs };
}

/** A span without requests passes, but at least one request must have been answered. */
function steadyFrom(first: number, track: LatencyTrack, limits: { p99Ms: number; badShare: number }): boolean {
  let answered = 0;
  for (const span of track.spans(first)) {
    const p99Ms = span.latency.quantileMs(0.99) ?? Number.POSITIVE_INFINITY;
    if (span.requests > 0 && (p99Ms > limits.p99Ms || span.bad / span.requests > limits.badShare)) return false;
    answered += span.latency.count;
    if (span.next >= first + STEADY_BUCKETS) break;
  }
  return answered > 0;
}
