import { mapValues } from '../../../collections.ts';
import { exact } from '../../../record/figure-value.ts';
import { samplesNeededFor } from '../../../record/figures.ts';
import { type RunRecord, requestScopeOf, wholeRunQuantileLevelOf } from '../../../record/schema.ts';
import type { TrafficPart } from '../../../traffic/course/traffic-course.ts';
import { WINDOW_REQUESTS } from '../../demand/window-length.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';
import type { RepeatedRequests } from './repeated-requests.ts';

/** This module completes windows that have too few requests for a percentile. */

type Figures = RunRecord['figures'];

/** Idle time costs too, so thin traffic is repeated only this often. */
const MAX_PASSES = 10;
/** The number of requests varies from pass to pass. */
const RESERVE = 1.3;

/**
 * Fills in the percentiles that the scenario asks for and the window lacks, by playing its traffic several times.
 *
 * @param repeat - Plays the same moment for so many passes.
 */
export function lengthenedFigures(
  { slo, answeredBy = [] }: TrialScenario,
  plan: TrafficPart,
  record: RunRecord,
  repeat: (passes: number) => RepeatedRequests,
): Figures {
  const { figures } = record;
  const affordable = Math.min(MAX_PASSES, WINDOW_REQUESTS.full / plan.expectedRequests);
  const needs = [...Object.keys(slo), ...answeredBy].flatMap((name) => {
    const quantile = wholeRunQuantileLevelOf(name);
    if (quantile === undefined || figures[name]?.value !== null) return [];
    const passes = Math.max(2, Math.ceil((RESERVE * samplesNeededFor(quantile)) / samplesOf(name, record, plan)));
    return passes <= affordable ? passes : [];
  });
  if (needs.length === 0) return figures;
  const repeated = repeat(Math.max(...needs));
  return mapValues(figures, (figure, name) => {
    const quantile = wholeRunQuantileLevelOf(name);
    const latencies = repeated.latenciesFor(name);
    if (figure.value !== null || quantile === undefined || latencies.count < samplesNeededFor(quantile)) return figure;
    const { why: _, ...about } = figure;
    return { ...about, ...exact(Math.max(latencies.quantileMs(quantile) ?? 0, lowerBoundOf(name, figures) ?? 0)) };
  });
}

/** A percentile is no lower than any commoner one of the same requests; undefined if the window has none of those. */
export function lowerBoundOf(name: string, figures: Figures): number | undefined {
  const quantile = wholeRunQuantileLevelOf(name) ?? 0;
  const { load, op } = requestScopeOf(name);
  const commoner = Object.entries(figures).flatMap(([other, { value }]) => {
    const scope = requestScopeOf(other);
    const isSame = scope.load === load && scope.op === op;
    return isSame && (wholeRunQuantileLevelOf(other) ?? 1) < quantile ? (value ?? []) : [];
  });
  return commoner.length === 0 ? undefined : Math.max(...commoner);
}

/** About how many requests a figure had in a window. */
function samplesOf(name: string, { operations }: RunRecord, plan: TrafficPart): number {
  const { load, op } = requestScopeOf(name);
  return (operations.find((each) => each.op === op)?.latency.count ?? 0) * shareOfLoad(load, plan);
}

/** A load's share of a window's requests; 1 for the load '', which stands for all. */
export function shareOfLoad(load: string, { course, fromMs, limitMs }: TrafficPart): number {
  const { byLoad, perS } = course.intensityAt(fromMs + limitMs / 2);
  return (byLoad[course.loads.findIndex(({ name }) => name === load)] ?? perS) / perS;
}
