import { sum } from 'simple-statistics';
import {
  countLatencies,
  type RunRecord,
  scopeOf,
  splitFigure,
  wholeRunQuantile,
} from '../../../../sim/record/schema.ts';
import { isMetOnEverySeed, type SloOutcome } from '../../statistics/failures.ts';
import { bucketsOf, quantileWithinMs, type TimeSpan, talliesWithin } from '../../statistics/harm/incident.ts';

/** An objective is far missed if the latency, or the share of lost requests, is this many times what it allows. */
const MIN_MISS_RATIO = 2;
/** A few requests make any figure look bad if its time is cut short enough. */
const MIN_SPAN_MS = 1_000;

/** An objective that holds over the run, but is far missed for a time. */
export interface Strain extends TimeSpan, Pick<SloOutcome, 'label' | 'unit'> {
  readonly limit: number;
  /** Over the requests of all seeds. */
  readonly value: number;
}

/**
 * Judges a variant's objectives over the time in which it harmed requests. Calm time between faults can hide a miss
 * there too, so the time of each fault is tried next.
 */
export function findStrain(
  runs: readonly RunRecord[],
  slos: readonly SloOutcome[],
  harmed: TimeSpan,
): Strain | undefined {
  const [first] = runs;
  if (first === undefined) return undefined;
  const ofFaults = first.faults
    .filter(({ startMs }) => startMs < harmed.toMs)
    .map(({ startMs, endMs }) => ({
      fromMs: Math.max(startMs, harmed.fromMs),
      toMs: Math.min(endMs ?? startMs, harmed.toMs),
    }));
  for (const { fromMs, toMs } of [harmed, ...ofFaults]) {
    const span = { fromMs, toMs: Math.min(first.scenario.durationMs, Math.max(toMs, fromMs + MIN_SPAN_MS)) };
    const [strain] = slos.filter(isMetOnEverySeed).flatMap((slo) => judgeWithin(span, slo, runs) ?? []);
    if (strain !== undefined) return strain;
  }
  return undefined;
}

function judgeWithin(span: TimeSpan, slo: SloOutcome, runs: readonly RunRecord[]): Strain | undefined {
  const { figure, label, unit, max, min } = slo;
  const scope = scopeOf(figure);
  if (splitFigure(figure).name === 'availability' && min !== null) {
    const tallies = talliesWithin(runs, span, scope);
    const answered = sum(tallies.map(({ latencies }) => countLatencies(latencies)));
    const ofClients =
      scope.load === '' ? runs.flatMap((run) => bucketsOf(run, span).map((i) => run.sent?.unanswered[i] ?? 0)) : [];
    const value = answered / (answered + sum(tallies.map(({ lost }) => lost)) + sum(ofClients));
    return 1 - value > MIN_MISS_RATIO * (1 - min) ? { ...span, label, unit, limit: min, value } : undefined;
  }
  const quantile = wholeRunQuantile(figure);
  if (quantile === undefined || max === null) return undefined;
  const value = quantileWithinMs(runs, span, scope, quantile);
  return value !== null && value > MIN_MISS_RATIO * max ? { ...span, label, unit, limit: max, value } : undefined;
}
