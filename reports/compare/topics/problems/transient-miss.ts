import { sum } from 'simple-statistics';
import {
  countLatencies,
  type RunRecord,
  requestScopeOf,
  splitFigureName,
  underStressName,
} from '../../../../sim/record/schema.ts';
import type { RunEvent } from '../../../run/events.ts';
import { viewOf } from '../../../run/view.ts';
import { isMetOnEverySeed, type SloOutcome } from '../../statistics/failures.ts';
import { bucketsInSpan, requestTalliesIn, type TimeSpan } from '../../statistics/harm/incident.ts';
import { copyingSpans, MIN_JUDGED_SPAN_MS } from '../../statistics/harm/stress.ts';
import { cellOf, meanOfFigure, rowOf, type Scorecard } from '../../statistics/scorecard.ts';

/** An objective is far missed if the latency, or the share of lost requests, is this many times what it allows. */
const MIN_MISS_RATIO = 2;

export interface Stress {
  readonly events: readonly Pick<RunEvent, 'what' | 'kind' | 'targets'>[];
  readonly isCopying: boolean;
}

/** An objective that is met over the whole run, but missed by far during part of it. */
export interface TransientSloMiss extends TimeSpan, Pick<SloOutcome, 'label' | 'unit'> {
  readonly limit: number;
  readonly value: number;
  /** For a latency, which has no span of its own: what the run went through meanwhile. */
  readonly during?: Stress;
}

export function findTransientSloMiss(
  run: RunRecord,
  scorecard: Scorecard,
  harmed: TimeSpan,
): TransientSloMiss | undefined {
  const met = scorecard.slos.filter((slo) => slo.variant === run.variant.name && isMetOnEverySeed(slo));
  const [ofLatency] = met.flatMap(({ figure, variant, label, unit, max }) => {
    const stressedMs = (name: string) => meanOfFigure(scorecard, underStressName(figure), name);
    const row = rowOf(scorecard, underStressName(figure));
    const value = (row && cellOf(row, variant)?.bySeed[scorecard.seeds.indexOf(run.seed)]) ?? null;
    const isAvoidable = scorecard.fitness.fit.some((rival) => (stressedMs(rival) ?? Infinity) <= (max ?? 0));
    return value !== null && max !== null && value > (isAvoidable ? 1 : MIN_MISS_RATIO) * max
      ? { ...harmed, label, unit, limit: max, value, during: stressOf(run) }
      : [];
  });
  return ofLatency ?? findStrainedAvailability(run, met, harmed);
}

function stressOf(run: RunRecord): Stress {
  const events = viewOf(run).events.map(({ what, kind, targets }) => ({ what, kind, targets }));
  return { events, isCopying: copyingSpans(run).length > 0 };
}

/**
 * Finds an availability objective that is missed while a variant harmed requests. Quiet time between faults can hide a
 * miss in that span too, so the span of each fault is tried next.
 */
function findStrainedAvailability(run: RunRecord, slos: readonly SloOutcome[], harmed: TimeSpan) {
  const ofFaults = run.faults
    .filter(({ startMs }) => startMs < harmed.toMs)
    .map(({ startMs, endMs }) => ({
      fromMs: Math.max(startMs, harmed.fromMs),
      toMs: Math.min(endMs ?? startMs, harmed.toMs),
    }));
  for (const { fromMs, toMs } of [harmed, ...ofFaults]) {
    const span = { fromMs, toMs: Math.min(run.scenario.durationMs, Math.max(toMs, fromMs + MIN_JUDGED_SPAN_MS)) };
    const [strain] = slos.flatMap((slo) => judgeWithin(span, slo, run) ?? []);
    if (strain !== undefined) return strain;
  }
  return undefined;
}

function judgeWithin(span: TimeSpan, slo: SloOutcome, run: RunRecord): TransientSloMiss | undefined {
  const { figure, label, unit, min } = slo;
  const scope = requestScopeOf(figure);
  if (splitFigureName(figure).name !== 'availability' || min === null) return undefined;
  const tallies = requestTalliesIn(run, bucketsInSpan(run, span), scope);
  const answered = sum(tallies.map(({ latencies }) => countLatencies(latencies)));
  const ofClients = scope.load === '' ? bucketsInSpan(run, span).map((i) => run.sent?.unanswered[i] ?? 0) : [];
  const value = answered / (answered + sum(tallies.map(({ lost }) => lost)) + sum(ofClients));
  return 1 - value > MIN_MISS_RATIO * (1 - min) ? { ...span, label, unit, limit: min, value } : undefined;
}
