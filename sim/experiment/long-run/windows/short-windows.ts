import { definitionOf, type RunRecord, splitFigureName } from '../../../record/schema.ts';
import type { TrafficPart } from '../../../traffic/course/traffic-course.ts';
import { hasClientCache } from '../../cluster/machines.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';
import type { LongRunSnapshot } from '../moment.ts';
import { hasRareEvents } from './rare-events.ts';
import { MIN_TAIL_REQUESTS, shareOfLoad } from './thin-windows.ts';
import type { TrafficWindowResult } from './window.ts';

/** This module decides whether a short window can stand for a full one. */

/** A short window may have to be played again in full, so it must save some time. */
const MAX_SHORT_SHARE = 0.7;

/** Whether a short window is worth playing. */
export function mayBeShort(
  scenario: TrialScenario,
  { slowDisks = [] }: LongRunSnapshot,
  short: TrafficPart,
  full: TrafficPart,
): boolean {
  // Clients' caches and what gateways know of a slow disk both build up during the window.
  const isLearning = hasClientCache(scenario) || slowDisks.length > 0;
  return (
    !isLearning &&
    short.durationMs <= MAX_SHORT_SHARE * full.durationMs &&
    short.limitMs >= 2 * scenario.hotspot.for &&
    !hasRareEvents(scenario) &&
    !asksForTotals(scenario) &&
    hasEnoughRequests(scenario, short, () => short.expectedRequests)
  );
}

/** Whether the store was steady in a window, and each asked percentile had its requests. */
export function isConclusive(scenario: TrialScenario, plan: TrafficPart, result: TrafficWindowResult): boolean {
  const { record, isThrottled, mayQueuesGrow } = result;
  return (
    !isThrottled &&
    !mayQueuesGrow &&
    !lacksPercentile(record) &&
    record.figures['availability']?.value === 1 &&
    hasEnoughRequests(scenario, plan, (op) => requestsIn(record, op))
  );
}

/** A worst value or a custom count may grow with the time for which it is measured. */
function asksForTotals({ slo, answeredBy = [], figures }: TrialScenario): boolean {
  const asked = [...Object.keys(slo), ...answeredBy];
  return figures !== undefined || asked.some((figure) => ['worstP99Ms', 'worstPeakToMean'].includes(figure));
}

/** Whether some operation of some load was sent, but too rarely for its p99. */
function lacksPercentile({ figures }: RunRecord): boolean {
  return Object.entries(figures).some(
    ([name, { value }]) =>
      name.endsWith('P50Ms') && value !== null && figures[name.replace(/50Ms$/, '99Ms')]?.value === null,
  );
}

function hasEnoughRequests(
  { slo, answeredBy = [] }: TrialScenario,
  plan: TrafficPart,
  requestsOf: (op: string) => number,
): boolean {
  return [...Object.keys(slo), ...answeredBy].every((figure) => {
    const { op = 'all', quantile } = definitionOf(figure);
    const requests = requestsOf(op) * shareOfLoad(splitFigureName(figure).load, plan);
    return quantile === undefined || (1 - quantile) * requests >= MIN_TAIL_REQUESTS;
  });
}

function requestsIn({ operations }: RunRecord, op: string): number {
  return operations.find((each) => each.op === op)?.requests ?? 0;
}
