import { Histogram } from '../../../record/histogram.ts';
import { definitionOf, type RunRecord, requestScopeOf, wholeRunQuantileLevelOf } from '../../../record/schema.ts';
import type { TrafficCourse, TrafficPart } from '../../../traffic/course/traffic-course.ts';
import { hasClientCache } from '../../cluster/machines.ts';
import { MAX_WINDOW_REQUESTS, PRECISE_REQUESTS, trafficOfWindow } from '../../demand/window-length.ts';
import { asksAboutDataMovement } from '../../real-size.ts';
import type { ResolvedVariant } from '../../scenario/loaded-scenario.ts';
import type { LongRunSnapshot } from '../moment.ts';
import { askedOfWindows, asksForTotals } from './question.ts';
import { hasMixedRequests, hasRareEvents } from './rare-events.ts';
import { MAX_CHANCE_RATIO, MIN_TAIL_REQUESTS, shareOfLoad } from './thin-windows.ts';
import type { TrafficWindowResult } from './window.ts';

/** This module decides how long a window is: it starts short, and is played again longer until it is long enough. */

/** Each try has this many times the requests of the one before, so the tries that fail cost little. */
const GROWTH = 8;
/** With fewer requests, chance would decide the p99, and which disk is the busiest. */
const MIN_REQUESTS = { inAll: 2_500, perDisk: 100 };
/** A try may have to be followed by the next, so it must save some time. */
const MAX_SHARE_OF_NEXT = 0.7;
/** The count of slow requests may be too low by chance, by up to this many standard deviations. */
const MAX_DEVIATIONS = 3;

export interface WindowTry {
  /** The requests that it aims for. Light traffic sends fewer. */
  readonly requests: number;
  readonly plan: TrafficPart;
}

/** The tries that may be long enough for a moment, the shortest first, and the longest window that it can have. */
export function triesOfWindow(
  variant: ResolvedVariant,
  { slowDisks = [] }: LongRunSnapshot,
  course: TrafficCourse,
  atMs: number,
): { readonly shorter: readonly WindowTry[]; readonly longest: TrafficPart } {
  const { scenario } = variant;
  const longest = trafficOfWindow(scenario, course, atMs);
  const shorter: WindowTry[] = [];
  // Clients' caches and what gateways know of a slow disk both build up during the window.
  const isLearning = hasClientCache(scenario) || slowDisks.length > 0;
  if (isLearning || hasRareEvents(scenario) || asksForTotals(variant)) return { shorter, longest };
  for (let requests = MIN_REQUESTS.inAll; requests < MAX_WINDOW_REQUESTS; requests *= GROWTH) {
    const plan = trafficOfWindow(scenario, course, atMs, requests);
    if (plan.limitMs >= 2 * scenario.hotspot.for && isLongEnough(variant, { requests, plan }))
      shorter.push({ requests, plan });
  }
  const savesTime = ({ plan }: WindowTry, i: number) =>
    plan.durationMs <= MAX_SHARE_OF_NEXT * (shorter[i + 1]?.plan ?? longest).durationMs;
  return { shorter: shorter.filter(savesTime), longest };
}

/**
 * Whether the store is steady in a try, no limit is near, and each figure of the question has the requests it needs.
 *
 * @param result - Without it, the answer is whether the try can be long enough.
 */
export function isLongEnough(
  variant: ResolvedVariant,
  { requests, plan }: WindowTry,
  result?: TrafficWindowResult,
): boolean {
  if (result !== undefined && !isSteady(result)) return false;
  const { scenario } = variant;
  const open = askedOfWindows(variant).filter((figure) => !hasMargin(figure, variant, result?.record));
  // A scenario that asks for nothing is answered by what clients feel.
  const hasQuestion = asksAboutDataMovement(scenario) || Object.keys(scenario.slo).length > 0;
  const needsPrecision =
    !hasQuestion ||
    open.length > 0 ||
    hasMixedRequests(scenario) ||
    requests < MIN_REQUESTS.perDisk * scenario.cluster.data.count ||
    (result !== undefined && isNearLatencyLimit(result));
  if (needsPrecision && requests < PRECISE_REQUESTS) return false;
  return open.every((figure) => {
    const { quantile } = definitionOf(figure);
    const { load, op } = requestScopeOf(figure);
    const sent = result === undefined ? plan.expectedRequests : (operationOf(result.record, op)?.requests ?? 0);
    return quantile === undefined || (1 - quantile) * sent * shareOfLoad(load, plan) >= MIN_TAIL_REQUESTS;
  });
}

function isSteady({ record, isThrottled, mayQueuesGrow }: TrafficWindowResult): boolean {
  return !isThrottled && !mayQueuesGrow && !lacksPercentile(record) && record.figures['availability']?.value === 1;
}

/** The store's latency limit acts only on transfers. */
function isNearLatencyLimit({ copiedBytesPerS, shareOfLimit = 0 }: TrafficWindowResult): boolean {
  return copiedBytesPerS > 0 && MAX_CHANCE_RATIO * shareOfLimit > 1;
}

/**
 * Whether only an objective needs a percentile up to p99, and chance cannot take it to that objective's limit. Latency
 * may jump just above the percentile, so the requests that chance could put in its place must be within the limit too.
 */
function hasMargin(figure: string, { scenario, judgedBy = [] }: ResolvedVariant, record?: RunRecord): boolean {
  const { min, max } = scenario.slo[figure] ?? {};
  const quantile = wholeRunQuantileLevelOf(figure) ?? 1;
  const { load, op } = requestScopeOf(figure);
  const isJudged = [...judgedBy, ...(scenario.answeredBy ?? [])].includes(figure);
  if (isJudged || max === undefined || min !== undefined || quantile > 0.99 || load !== '') return false;
  if (record === undefined) return true;
  const latency = operationOf(record, op)?.latency;
  if (latency === undefined) return false;
  const highest = quantile + MAX_DEVIATIONS * Math.sqrt((quantile * (1 - quantile)) / latency.count);
  const histogram = Histogram.fromSparse(latency.histogram, latency);
  const msAt = (level: number) => (level < 1 ? histogram.quantileMs(level) : null) ?? Infinity;
  return Math.max(MAX_CHANCE_RATIO * msAt(quantile), msAt(highest)) <= max;
}

/** Whether some operation of some load was sent, but too rarely for its p99. */
function lacksPercentile({ figures }: RunRecord): boolean {
  return Object.entries(figures).some(
    ([name, { value }]) =>
      name.endsWith('P50Ms') && value !== null && figures[name.replace(/50Ms$/, '99Ms')]?.value === null,
  );
}

function operationOf({ operations }: RunRecord, op: string) {
  return operations.find((each) => each.op === op);
}
