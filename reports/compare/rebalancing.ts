import { median as medianOf } from 'simple-statistics';
import type { Figure, RunRecord } from '../../sim/record/schema.ts';

/** A measure before anything was moved, and when all was done. */
export interface Change {
  readonly before: number;
  readonly after: number;
}

/** The cost and benefit of the moves in one run. */
export interface Rebalancing {
  readonly movedBytes: number;
  /** What changes of membership had to move; null where there were none. */
  readonly leastBytes: number | null;
  readonly movedBackBytes: number;
  /** The net change of what the nodes store. No plan with the same result moves less. */
  readonly leastForResultBytes: number;
  /** Median over time of the p99 that clients saw, ms: while bytes arrived, and while none did. */
  readonly p99Ms: { readonly moving: number | null; readonly still: number | null };
  /** Peak-to-mean of stored bytes, in the last bucket before the first byte arrived and in the last one of the run. */
  readonly stored: Change | null;
  /** From a change or fault until data was in balance; null in records of older releases. */
  readonly timeToBalance: Figure | null;
  /** Peak-to-mean of requests, median over time before the first byte arrived and after the last one. */
  readonly requests: Change | null;
}

/** Latencies and loads leave out warm-up. */
export function rebalancing(record: RunRecord): Rebalancing {
  const { ledger, imbalance, buckets, scenario } = record;
  const arrived = Array.from({ length: buckets.count }, (_, i) =>
    Object.values(ledger.movedBytes).reduce((sum, series) => sum + (series[i] ?? 0), 0),
  );
  const first = arrived.findIndex((bytes) => bytes > 0);
  const last = arrived.findLastIndex((bytes) => bytes > 0);
  const warm = Math.ceil(scenario.warmupMs / buckets.widthMs);
  const p99 = record.operations.find(({ op }) => op === 'all')?.series.p99Ms ?? [];
  const where = (wanted: (i: number) => boolean): number | null =>
    median(p99.filter((value, i) => value !== null && i >= warm && wanted(i)));
  const movedBytes = record.figures['bytesMoved']?.value ?? arrived.reduce((sum, bytes) => sum + bytes, 0);
  return {
    movedBytes,
    leastBytes: ledger.leastBytes,
    movedBackBytes: ledger.movedBackBytes,
    leastForResultBytes: movedBytes - ledger.toAndFroBytes,
    p99Ms: { moving: where((i) => (arrived[i] ?? 0) > 0), still: where((i) => arrived[i] === 0) },
    stored:
      first < 0
        ? null
        : change(
            imbalance.storedPeakToMean.slice(0, first).findLast((value) => value !== null),
            imbalance.storedPeakToMean.findLast((value) => value !== null),
          ),
    timeToBalance: record.figures['timeToBalanceMs'] ?? null,
    requests:
      first < 0
        ? null
        : change(median(imbalance.peakToMean.slice(warm, first)), median(imbalance.peakToMean.slice(last + 1))),
  };
}

function change(before: number | null | undefined, after: number | null | undefined): Change | null {
  return typeof before === 'number' && typeof after === 'number' ? { before, after } : null;
}

function median(values: readonly (number | null)[]): number | null {
  const present = values.filter((value) => value !== null);
  return present.length === 0 ? null : medianOf(present);
}
