import { mapValues } from '../../../base/collections.ts';
import { exact } from '../../../record/figure-value.ts';
import { samplesNeededFor } from '../../../record/figures.ts';
import { type RunRecord, requestScopeOf, wholeRunQuantileLevelOf } from '../../../record/schema.ts';
import type { TrafficPart } from '../../../traffic/course/traffic-course.ts';
import { MAX_WINDOW_REQUESTS } from '../../demand/window-length.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';
import type { RepeatedRequests } from './repeated-requests.ts';

/** This module completes windows that have too few requests for a percentile. */

type Figures = RunRecord['figures'];

/** A percentile that the scenario asks for needs this many requests that are slower. */
export const MIN_TAIL_REQUESTS = 50;
/** With only a few slower requests, two windows on one moment differ by up to this factor. */
export const MAX_CHANCE_RATIO = 1.5;
/** A run may have many such windows, so each is played only this often more. */
const MAX_NARROW_PASSES = 4;
/** Idle time costs too, so thin traffic is repeated only this often. */
const MAX_PASSES = 10;
/** The number of requests varies from pass to pass. */
const RESERVE = 1.3;

/**
 * Plays a window's traffic several times if it is too thin for a percentile that the scenario asks for. A percentile
 * only rises by that, so the seconds before the latency limit acts still count.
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
  const affordable = Math.floor(Math.min(MAX_PASSES, MAX_WINDOW_REQUESTS / plan.expectedRequests));
  const needs = [...Object.keys(slo), ...answeredBy].flatMap((name) => {
    const passes = passesNeededFor(
      name,
      slo[name]?.max ?? Infinity,
      samplesOf(name, record, plan),
      affordable,
      figures,
    );
    return passes > 1 ? { name, passes } : [];
  });
  if (needs.length === 0) return figures;
  const repeated = repeat(Math.max(...needs.map(({ passes }) => passes)));
  const lengthened = mapValues(figures, (figure, name) => {
    const value = repeated.percentile(name);
    const isThin = figure.value === null || needs.some((need) => need.name === name);
    if (!isThin || value === null) return figure;
    const { why: _, ...about } = figure;
    return { ...about, ...exact(Math.max(value, figure.value ?? 0)) };
  });
  return mapValues(lengthened, (figure, name) =>
    figure.value === null
      ? figure
      : { ...figure, value: Math.max(figure.value, lowerBoundOf(name, lengthened) ?? -Infinity) },
  );
}

/** A percentile needs more passes if it has no value, or if chance may be why it meets its limit. */
function passesNeededFor(name: string, limit: number, samples: number, affordable: number, figures: Figures): number {
  const quantile = wholeRunQuantileLevelOf(name);
  const value = figures[name]?.value;
  if (quantile === undefined || value === undefined) return 1;
  if (value === null) {
    const passes = Math.max(2, Math.ceil((RESERVE * samplesNeededFor(quantile)) / samples));
    return passes <= affordable ? passes : 1;
  }
  const isNarrow = value <= limit && value * MAX_CHANCE_RATIO > limit;
  return isNarrow
    ? Math.min(affordable, MAX_NARROW_PASSES, Math.ceil((MIN_TAIL_REQUESTS * samplesNeededFor(quantile)) / samples))
    : 1;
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
