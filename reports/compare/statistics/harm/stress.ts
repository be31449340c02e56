import { builtInFigure, type RunRecord, scopeOf, wholeRunQuantile } from '../../../../sim/record/schema.ts';
import { bucketsOf, quantileInMs, type TimeSpan } from './incident.ts';
import { MIN_CALM_REQUESTS } from './slow-limits.ts';

/** A few requests make any figure look bad if its time is cut short enough. */
export const MIN_SPAN_MS = 1_000;

/**
 * A percentile without the calm time that dilutes it: the highest of those in the incident, during faults, and while
 * data is copied. Null for any other figure, and if too few requests were sent then.
 */
export function latencyUnderStressMs(record: RunRecord, figure: string, incident: TimeSpan): number | null {
  const quantile = wholeRunQuantile(figure);
  if (quantile === undefined || builtInFigure(record, figure) === undefined) return null;
  const ofIncident = record.sent?.disturbedAtMs == null ? [] : [incident];
  const ofFaults = record.faults.flatMap(({ startMs, endMs }) =>
    endMs !== null && endMs > startMs ? { fromMs: startMs, toMs: endMs } : [],
  );
  const values = [ofIncident, ofFaults, copyingSpans(record)].flatMap((spans) => {
    const buckets = spans.flatMap(({ fromMs, toMs }) =>
      bucketsOf(record, {
        fromMs: Math.max(fromMs, record.scenario.warmupMs),
        toMs: Math.max(toMs, fromMs + MIN_SPAN_MS),
      }),
    );
    return quantileInMs(record, [...new Set(buckets)], scopeOf(figure), quantile, MIN_CALM_REQUESTS) ?? [];
  });
  return values.length === 0 ? null : Math.max(...values);
}

/** The times around the arrival of copied bytes. Unlike the list of moves, their series is never cut short. */
function copyingSpans({ ledger, buckets: { widthMs } }: RunRecord): TimeSpan[] {
  const around = (atMs: number) => ({ fromMs: atMs - MIN_SPAN_MS / 2, toMs: atMs + MIN_SPAN_MS / 2 });
  return Object.values(ledger.movedBytes).flatMap((series) =>
    series.flatMap((bytes, i) => (bytes > 0 ? around((i + 0.5) * widthMs) : [])),
  );
}
