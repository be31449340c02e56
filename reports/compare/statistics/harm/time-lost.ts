import { sum } from 'simple-statistics';
import {
  countLatencies,
  isOperatorQuery,
  type RequestTally,
  type RunRecord,
  sumOverLatencies,
} from '../../../../sim/record/schema.ts';
import { bucketsAfter, bucketsInSpan, findIncident, requestTalliesIn, type TimeSpan } from './incident.ts';
import { findTimeLostThresholds, type SlowRequestThreshold, slowLimitOf } from './slow-limits.ts';

/** The time that one lost request adds to time lost. A late answer never adds more than this. */
export const LOST_REQUEST_PENALTY_MS = 10_000;

/** The span and the latency limits within which time lost is counted. They are the same for all variants. */
export interface TimeLostWindow extends TimeSpan {
  readonly limits: readonly SlowRequestThreshold[];
}

/**
 * Time lost counts from the first disturbance until faults and traffic phases are over and no variant harms requests
 * any more. Later slow requests would only add noise. An undisturbed run counts in full.
 */
export function findTimeLostWindow(records: readonly RunRecord[]): TimeLostWindow {
  const limits = findTimeLostThresholds(records);
  const incident = findIncident(records, limits);
  const harmedUntilMs = incident?.toMs ?? 0;
  const spans = records.map(({ scenario: { warmupMs, durationMs, trafficPhases = [] }, faults, sent }) => {
    if (sent?.disturbedAtMs == null) return { fromMs: warmupMs, toMs: durationMs };
    const fromMs = Math.max(warmupMs, Math.min(sent.disturbedAtMs, incident?.fromMs ?? Infinity));
    // An open-ended fault is over when its harm ends. If it does no harm, it lasts until the end of the run.
    const ends = [...faults.filter((fault) => !isOperatorQuery(fault)), ...trafficPhases].map(
      ({ startMs, endMs }) => endMs ?? (startMs < harmedUntilMs ? harmedUntilMs : durationMs),
    );
    const toMs = ends.reduce((a, b) => Math.max(a, b), harmedUntilMs);
    return { fromMs, toMs: toMs > fromMs ? Math.min(toMs, durationMs) : durationMs };
  });
  return {
    limits,
    fromMs: Math.min(...spans.map(({ fromMs }) => fromMs)),
    toMs: Math.max(...spans.map(({ toMs }) => toMs)),
  };
}

/** The time that a trial's clients lost, and the number of requests that this covers. */
export function measureTimeLost(
  record: RunRecord,
  window: TimeLostWindow,
): { readonly ms: number; readonly sent: number } {
  const { groups = [], unanswered = [], disturbedAtMs } = record.sent ?? {};
  const later = bucketsAfter(record, window);
  const beginsEarlier = window.fromMs < (disturbedAtMs ?? Infinity);
  // Buckets go by the time of sending, and would miss the requests that were under way at the disturbance.
  const total = (measure: (tally: RequestTally, limitMs: number) => number) =>
    sum(
      groups.map((group) => {
        const over = (tallies: readonly RequestTally[]) =>
          sum(tallies.map((tally) => measure(tally, slowLimitOf(group, window.limits)?.ms ?? Infinity)));
        return (
          over(beginsEarlier ? [group.before, group.after] : [group.after]) -
          over(requestTalliesIn(record, later, group))
        );
      }),
    );
  const ofClients = sum(bucketsInSpan(record, window).map((bucket) => unanswered[bucket] ?? 0));
  return {
    ms: Math.max(0, Math.round(ofClients * LOST_REQUEST_PENALTY_MS + total(timeLostIn))),
    sent: ofClients + total(({ lost, latencies }) => lost + countLatencies(latencies)),
  };
}

function timeLostIn({ lost, latencies }: RequestTally, limitMs: number): number {
  const waitedMs = sumOverLatencies(latencies, (ms) => Math.min(LOST_REQUEST_PENALTY_MS, Math.max(0, ms - limitMs)));
  return lost * LOST_REQUEST_PENALTY_MS + waitedMs;
}
