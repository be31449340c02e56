import { sum } from 'simple-statistics';
import {
  countLatencies,
  type RunRecord,
  requestScopeOf,
  splitFigureName,
  underStressName,
} from '../../../../sim/record/schema.ts';
import { isMetOnEverySeed, type SloOutcome } from '../../statistics/failures.ts';
import { bucketsInSpan, requestTalliesIn, type TimeSpan } from '../../statistics/harm/incident.ts';
import { MIN_JUDGED_SPAN_MS } from '../../statistics/harm/stress.ts';
import { meanOfFigure, type Scorecard } from '../../statistics/scorecard.ts';

/** An objective is far missed if the latency, or the share of lost requests, is this many times what it allows. */
const MIN_MISS_RATIO = 2;

/** An objective that is met over the whole run, but missed by far during part of it. */
export interface TransientSloMiss extends TimeSpan, Pick<SloOutcome, 'label' | 'unit'> {
  readonly limit: number;
  readonly value: number;
}

export function findTransientSloMiss(
  runs: readonly RunRecord[],
  scorecard: Scorecard,
  harmed: TimeSpan,
): TransientSloMiss | undefined {
  const met = scorecard.slos.filter((slo) => slo.variant === runs[0]?.variant.name && isMetOnEverySeed(slo));
  const [ofLatency] = met.flatMap(({ figure, variant, label, unit, max }) => {
    const stressedMs = (name: string) => meanOfFigure(scorecard, underStressName(figure), name);
    const value = stressedMs(variant);
    const isAvoidable = scorecard.fitness.fit.some((rival) => (stressedMs(rival) ?? Infinity) <= (max ?? 0));
    return value !== null && max !== null && value > (isAvoidable ? 1 : MIN_MISS_RATIO) * max
      ? { ...harmed, label, unit, limit: max, value }
      : [];
  });
  return ofLatency ?? findStrainedAvailability(runs, met, harmed);
}

/**
 * Finds an availability objective that is missed while a variant harmed requests. Quiet time between faults can hide a
 * miss in that span too, so the span of each fault is tried next.
 */
function findStrainedAvailability(runs: readonly RunRecord[], slos: readonly SloOutcome[], harmed: TimeSpan) {
  const [first] = runs;
  if (first === undefined) return undefined;
  const ofFaults = first.faults
    .filter(({ startMs }) => startMs < harmed.toMs)
    .map(({ startMs, endMs }) => ({
      fromMs: Math.max(startMs, harmed.fromMs),
      toMs: Math.min(endMs ?? startMs, harmed.toMs),
    }));
  for (const { fromMs, toMs } of [harmed, ...ofFaults]) {
    const span = { fromMs, toMs: Math.min(first.scenario.durationMs, Math.max(toMs, fromMs + MIN_JUDGED_SPAN_MS)) };
    const [strain] = slos.flatMap((slo) => judgeWithin(span, slo, runs) ?? []);
    if (strain !== undefined) return strain;
  }
  return undefined;
}

function judgeWithin(span: TimeSpan, slo: SloOutcome, runs: readonly RunRecord[]): TransientSloMiss | undefined {
  const { figure, label, unit, min } = slo;
  const scope = requestScopeOf(figure);
  if (splitFigureName(figure).name !== 'availability' || min === null) return undefined;
  const tallies = runs.flatMap((run) => requestTalliesIn(run, bucketsInSpan(run, span), scope));
  const answered = sum(tallies.map(({ latencies }) => countLatencies(latencies)));
  const ofClients =
    scope.load === '' ? runs.flatMap((run) => bucketsInSpan(run, span).map((i) => run.sent?.unanswered[i] ?? 0)) : [];
  const value = answered / (answered + sum(tallies.map(({ lost }) => lost)) + sum(ofClients));
  return 1 - value > MIN_MISS_RATIO * (1 - min) ? { ...span, label, unit, limit: min, value } : undefined;
}
