import type { FigureInputs } from './figure-inputs.ts';
import { absent, exact, exactOrLowerBound, type FigureValue, nothingToMeasure } from './figure-value.ts';
import type { LatencyHistogramSeries } from './latency-track.ts';

/** The p99 has recovered if it is below this multiple of its level before the faults. */
const MAX_P99_RATIO = 1.5;
/** The share of failed and unknown operations may exceed its level before the faults by this much. */
const MAX_EXTRA_NOT_OK_SHARE = 0.01;
/** Latency and failures must both stay within their limits for this many consecutive buckets. */
const STEADY_BUCKETS = 3;

/**
 * The time from the end of the last fault until clients' latency and failures are back at their earlier level. It is a
 * lower bound if they never return, and absent if no fault ended or no request was answered before the first fault.
 */
export function timeToRecoverMs(run: FigureInputs): FigureValue {
  const { phases, faults, buckets, durationMs, track, runState } = run;
  const before = phases.find(({ name }) => name === 'before');
  const ends = faults.flatMap(({ endMs }) => endMs ?? []);
  const endMs = Math.max(...ends);
  if (faults.length === 0) return nothingToMeasure('no fault struck');
  if (ends.length === 0 || endMs >= durationMs) return absent('no fault ended, or the last one outlasted the traffic');
  if (before === undefined || before.p99Ms === null) return absent('no answer was measured before the first fault');
  const notYet = exactOrLowerBound(durationMs - endMs, 'clients had not recovered when the traffic ended');
  // While most requests are still waiting to fail, the few that succeed may look healthy for a moment.
  if (runState === 'metastable') return notYet;
  const limits = {
    p99Ms: MAX_P99_RATIO * before.p99Ms,
    notOkShare: (before.failed + before.unknown) / before.requests + MAX_EXTRA_NOT_OK_SHARE,
  };
  for (let i = Math.ceil(endMs / buckets.widthMs); i + STEADY_BUCKETS <= buckets.count; i++) {
    if (isRecoveredFrom(i, track, limits)) return exact(Math.max(0, buckets.startMs(i) - endMs));
  }
  return notYet;
}

/**
 * Whether clients stay within the limits from bucket `first` on. Empty spans pass, but at least one request must
 * succeed.
 */
function isRecoveredFrom(
  first: number,
  track: LatencyHistogramSeries,
  limits: { p99Ms: number; notOkShare: number },
): boolean {
  let answered = 0;
  for (const span of track.spans(first)) {
    const p99Ms = span.latency.quantileMs(0.99) ?? Number.POSITIVE_INFINITY;
    if (span.requests > 0 && (p99Ms > limits.p99Ms || span.notOk / span.requests > limits.notOkShare)) return false;
    answered += span.latency.count;
    if (span.next >= first + STEADY_BUCKETS) break;
  }
  return answered > 0;
}
