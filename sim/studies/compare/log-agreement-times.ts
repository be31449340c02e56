import { ln } from '../../base/math.ts';
import { Histogram } from '../../record/histogram.ts';
import { roundValue } from '../../record/round.ts';
import type { LoggedLatencies, LogLatencyComparison, OperationStatsRecord } from '../../record/schema.ts';

type Latency = OperationStatsRecord['latency'];

export type ComparedLatency = LogLatencyComparison['times'][number];

/**
 * Simulated and logged latencies that differ by more than this factor do not describe the same cluster. Disks twice as
 * slow can multiply one balancer's advantage over another: see `sim/docs/reference/reports.md`.
 */
export const MAX_LATENCY_RATIO = 2;

/** With fewer samples, the confidence interval of a p99 has no upper bound. */
export const MIN_SAMPLES = 400;

const OPS = ['get', 'put'];
const QUANTILES = [0.5, 0.99];

/** The half-width of a 95 % confidence interval, in standard errors. */
const Z_95 = 1.96;

/** Compares the logged median and p99 latency with the simulated ones; empty if there are too few samples. */
export function compareLoggedLatencies(
  logged: Pick<LoggedLatencies, 'gridMs' | 'operations'> | undefined,
  simulated: readonly { readonly op: string; readonly latency: Latency }[],
): ComparedLatency[] {
  return OPS.flatMap((op) => {
    const ofLog = logged?.operations.find((each) => each.op === op)?.latency;
    const ofRun = simulated.find((each) => each.op === op)?.latency;
    if (ofLog === undefined || ofRun === undefined || Math.min(ofLog.count, ofRun.count) < MIN_SAMPLES) return [];
    return QUANTILES.map((quantile) => {
      const log = estimateQuantile(ofLog, quantile);
      const run = estimateQuantile(ofRun, quantile);
      // A log that writes whole milliseconds shows 0.9 ms as 0, so the interval is widened by the log's resolution.
      const gridMs = logged?.gridMs ?? 0;
      const lowMs = roundValue(Math.max(0, log.lowMs - gridMs));
      const highMs = roundValue(log.highMs + gridMs);
      return {
        op,
        quantile,
        answers: ofLog.count,
        loggedMs: log.ms,
        lowMs,
        highMs,
        simulatedMs: run.ms,
        apart: judgeLatencyGap(run, { ms: log.ms, lowMs, highMs }),
      };
    });
  });
}

function judgeLatencyGap(one: Estimate, other: Estimate): ComparedLatency['apart'] {
  if (one.lowMs > MAX_LATENCY_RATIO * other.highMs || other.lowMs > MAX_LATENCY_RATIO * one.highMs) return 'surely';
  return one.ms > MAX_LATENCY_RATIO * other.ms || other.ms > MAX_LATENCY_RATIO * one.ms ? 'perhaps' : 'no';
}

export function hasLatencyMismatch(times: readonly ComparedLatency[]): boolean {
  return times.some(({ apart }) => apart !== 'no');
}

/** The largest error of the simulated latencies against the logged ones, on a log scale. */
export function largestLatencyError(times: readonly ComparedLatency[], simulatedMs: readonly number[]): number {
  const off = times.map(({ loggedMs, highMs }, i) => ln((simulatedMs[i] ?? 0) / (loggedMs || highMs)));
  return Math.max(...off.map(Math.abs));
}

interface Estimate {
  readonly ms: number;
  readonly lowMs: number;
  readonly highMs: number;
}

/** Estimates a quantile, with a binomial confidence interval. */
function estimateQuantile(latency: Latency, quantile: number): Estimate {
  const histogram = Histogram.fromSparse(latency.histogram, latency);
  const spread = Z_95 * Math.sqrt((quantile * (1 - quantile)) / latency.count);
  const at = (share: number) => roundValue(histogram.quantileMs(Math.min(1, Math.max(0, share))) ?? 0);
  return { ms: at(quantile), lowMs: at(quantile - spread), highMs: at(quantile + spread) };
}
