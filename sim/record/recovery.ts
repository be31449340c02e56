import type { Measured } from './figures.ts';
import type { LatencyTrack } from './latency-track.ts';
import { absent, exact, type Reading, soFar } from './reading.ts';

/** The p99 has recovered if it is below this multiple of its level before the faults. */
const RECOVERED = 1.5;
/** The share of failed and unknown operations may exceed its level before the faults by this much. */
const MORE_BAD = 0.01;
/** Both must hold for this many consecutive buckets. */
const STEADY_BUCKETS = 3;

/**
 * Time in ms from the end of the last fault until latency and failures of clients are back at their earlier level. A
 * lower bound if they never are; absent if no fault ended, or there is nothing before it to compare with.
 */
export function timeToRecoverMs(run: Measured): Reading {
  const { phases, faults, buckets, durationMs, track, runState } = run;
  const before = phases.find(({ name }) => name === 'before');
  const ends = faults.flatMap(({ endMs }) => endMs ?? []);
  const endMs = Math.max(...ends);
  if (ends.length === 0 || endMs >= durationMs) return absent('no fault ended, or the last one outlasted the traffic');
  if (before === undefined || before.p99Ms === null) return absent('no answer was measured before the first fault');
  const notYet = soFar(durationMs - endMs, 'clients had not recovered when the traffic ended');
  // While most requests are still waiting to fail, the few that succeed may look healthy for a moment.
  if (runState === 'metastable') return notYet;
  const limits = {
    p99Ms: RECOVERED * before.p99Ms,
    badShare: (before.failed + before.unknown) / before.requests + MORE_BAD,
  };
  for (let i = Math.ceil(endMs / buckets.widthMs); i + STEADY_BUCKETS <= buckets.count; i++) {
    if (steadyFrom(i, track, limits)) return exact(Math.max(0, buckets.startMs(i) - endMs));
  }
  return notYet;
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
