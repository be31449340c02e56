import {
  type RunRecord,
  readBuiltInFigure,
  requestScopeOf,
  wholeRunQuantileLevelOf,
} from '../../../../sim/record/schema.ts';
import { bucketsInSpan, latencyQuantileMs, type TimeSpan } from './incident.ts';
import { MIN_REQUEST_SAMPLE_SIZE } from './slow-limits.ts';

/** The shortest span over which a figure is judged. In a shorter one, a few requests make any figure look bad. */
export const MIN_JUDGED_SPAN_MS = 1_000;

/**
 * A latency percentile under stress: the highest of its values during the incident, during faults, and while data is
 * copied. Null if the figure is no percentile, or if too few requests were sent in those times.
 */
export function latencyUnderStressMs(record: RunRecord, figure: string, incident: TimeSpan): number | null {
  const quantile = wholeRunQuantileLevelOf(figure);
  if (quantile === undefined || readBuiltInFigure(record, figure) === undefined) return null;
  const ofIncident = record.sent?.disturbedAtMs == null ? [] : [incident];
  const ofFaults = record.faults.flatMap(({ startMs, endMs }) =>
    endMs !== null && endMs > startMs ? { fromMs: startMs, toMs: endMs } : [],
  );
  const values = [ofIncident, ofFaults, copyingSpans(record)].flatMap((spans) => {
    const buckets = spans.flatMap(({ fromMs, toMs }) =>
      bucketsInSpan(record, {
        fromMs: Math.max(fromMs, record.scenario.warmupMs),
        toMs: Math.max(toMs, fromMs + MIN_JUDGED_SPAN_MS),
      }),
    );
    return (
      latencyQuantileMs(record, [...new Set(buckets)], requestScopeOf(figure), quantile, MIN_REQUEST_SAMPLE_SIZE) ?? []
    );
  });
  return values.length === 0 ? null : Math.max(...values);
}

/**
 * The spans in which copied bytes arrived. They come from the time series, since the list of moves may be truncated.
 */
export function copyingSpans({ ledger, buckets: { widthMs } }: RunRecord): TimeSpan[] {
  const around = (atMs: number) => ({ fromMs: atMs - MIN_JUDGED_SPAN_MS / 2, toMs: atMs + MIN_JUDGED_SPAN_MS / 2 });
  return Object.values(ledger.movedBytes).flatMap((series) =>
    series.flatMap((bytes, i) => (bytes > 0 ? around((i + 0.5) * widthMs) : [])),
  );
}

/** A p99 that rises by this factor needs an explanation, even if it misses no objective. */
const MIN_STEEP_RISE = 5;

export function hasSteepLatencyRise({ figures }: RunRecord): boolean {
  return ['get', 'put'].some(
    (op) => (figures[`${op}P99Ms`]?.value ?? 0) >= MIN_STEEP_RISE * (figures[`${op}P99BeforeMs`]?.value ?? Infinity),
  );
}
