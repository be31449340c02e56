import { sumOf } from '../../../sim/base/collections.ts';
import { countLatencies, mergeHistograms, type RunRecord } from '../../../sim/record/schema.ts';
import { longestLatencyMs, requestTalliesIn } from '../../compare/statistics/harm/incident.ts';
import { type Bins, reduceBins } from './bins.ts';

export const TABLE_QUANTILES = [0.5, 0.9, 0.95, 0.99, 0.999];

/** The requests of a time bin, those of them that failed, and the coarse histogram of the others. */
type RequestBin = readonly [requests: number, failed: number, ...histogram: number[]];

/** The stored totals of each operation. The latencies are the mean, {@link TABLE_QUANTILES} and the longest. */
export function requestTotals(record: RunRecord) {
  return Object.fromEntries(
    record.operations.map(({ op, requests, failed, unknown, latency }) => {
      const percentiles = new Map(latency.percentiles);
      const all = [latency.meanMs, ...TABLE_QUANTILES.map((each) => percentiles.get(each) ?? null), latency.maxMs];
      const longestEverMs = longestLatencyMs(record, op, true);
      return [op, { requests, failed: failed + unknown, latenciesMs: latency.count > 0 ? all : [], longestEverMs }];
    }),
  );
}

/** The requests of each operation by time bin. Those of clients that were down belong to no operation. */
export function binnedRequests(record: RunRecord, bins: Bins): { op: string; bins: RequestBin[] }[] {
  const { sent, operations, buckets } = record;
  const indexes = Array.from({ length: buckets.count }, (_, i) => i);
  const binsOf = (count: (merged: readonly number[]) => RequestBin) => reduceBins(indexes, bins, count);
  const total = (series: readonly number[], merged: readonly number[]) => sumOf(merged, (i) => series[i] ?? 0);
  if (sent === undefined)
    return operations
      .filter(({ op }) => op !== 'all')
      .map(({ op, series: { requests, failed, unknown } }) => ({
        op,
        bins: binsOf((merged) => [total(requests, merged), total(failed, merged) + total(unknown, merged)]),
      }));
  const ofOperations = Array.from(new Set(sent.groups.map(({ op }) => op)), (op) => ({
    op,
    bins: binsOf((merged) => {
      const tallies = requestTalliesIn(record, merged, { load: '', op });
      const failed = sumOf(tallies, ({ lost }) => lost);
      const histogram = mergeHistograms(tallies.map(({ latencies }) => latencies));
      return [failed + countLatencies(histogram), failed, ...histogram];
    }),
  }));
  const unanswered = binsOf((merged) => [total(sent.unanswered, merged), total(sent.unanswered, merged)]);
  return [...ofOperations, { op: '', bins: unanswered }];
}
