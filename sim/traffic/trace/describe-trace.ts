import { exp, ln } from '../../base/math.ts';
import { tallyKeys, tallyOperations, tallyTimes } from './tally.ts';
import type { Trace } from './trace.ts';

const HOTTEST_KEYS_LISTED = 10;

/** Summary of a trace, to decide how to replay it. */
export type TraceDescription = ReturnType<typeof describeTrace>;

/** Summarises a trace. Its request rate is given in at most `bins` steps of whole seconds. */
export function describeTrace(trace: Trace, bins: number) {
  const { counts, byRank } = tallyKeys(trace);
  const sorted = byRank.map((key) => counts[key] ?? 0);
  const zipf = zipfExponent(sorted);
  const binMs = Math.max(1, Math.ceil(trace.durationMs / bins / 1_000)) * 1_000;
  const sizes = new Float64Array(byRank).map((key) => trace.keySizeBytes[key] ?? 0).sort();
  const quantile = (share: number) => sizes[Math.ceil(share * sizes.length) - 1] ?? 0;
  return {
    origin: trace.origin,
    requests: trace.count,
    durationMs: trace.durationMs,
    /** The number of distinct clients; 0 if the trace names none. */
    clients: trace.clientCount,
    /** The number of keys, not counting the prefixes of listings. */
    keys: byRank.length,
    /** Share of the keys with a single request. */
    onceShare: sorted.filter((count) => count === 1).length / Math.max(1, byRank.length),
    ...(zipf === undefined ? {} : { zipf }),
    mix: tallyOperations(trace.op),
    /** Statistics of the objects' sizes, using the first size recorded for each. */
    objectBytes: {
      median: quantile(0.5),
      p99: quantile(0.99),
      max: quantile(1),
      sum: sizes.reduce((sum, size) => sum + size, 0),
    },
    hottest: Array.from(byRank.subarray(0, HOTTEST_KEYS_LISTED), (key) => ({
      key: trace.keys.at(key) ?? '',
      requests: counts[key] ?? 0,
      sizeBytes: trace.keySizeBytes[key] ?? 0,
    })),
    rate: { binMs, requests: tallyTimes(trace.timeMs, binMs, trace.durationMs) },
  };
}

const MAX_EXPONENT = 16;
/** Steps of the binary search: the error is below 0.0001. */
const STEPS = 18;

/**
 * The Zipf exponent under which these counts per key are most likely (the estimator of Clauset, Shalizi & Newman,
 * "Power-law distributions in empirical data", 2009, on ranks up to the number of keys). At that exponent the expected
 * mean of log(rank) equals the observed mean. The estimate is too high if most keys have one or two requests, since
 * chance then orders the ranks.
 *
 * @param counts - From the hottest key on.
 * @returns from 0 (all keys equally popular) to 16 (almost only the first); undefined for fewer than two keys
 */
export function zipfExponent(counts: Uint32Array): number | undefined {
  if (counts.length < 2) return undefined;
  const logs = Float64Array.from(counts, (_, index) => ln(index + 1));
  const wanted = meanLog(logs, (_, index) => counts[index] ?? 0);
  let low = 0;
  let high = MAX_EXPONENT;
  for (let step = 0; step < STEPS; step++) {
    const middle = (low + high) / 2;
    if (meanLog(logs, (log) => exp(-middle * log)) > wanted) low = middle;
    else high = middle;
  }
  return high === MAX_EXPONENT / (1 << STEPS) ? 0 : (low + high) / 2;
}

function meanLog(logs: Float64Array, weightOf: (log: number, index: number) => number): number {
  let sum = 0;
  let total = 0;
  for (let index = 0; index < logs.length; index++) {
    const log = logs[index] ?? 0;
    const weight = weightOf(log, index);
    sum += weight * log;
    total += weight;
  }
  return sum / total;
}
