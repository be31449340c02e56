import { sum } from 'simple-statistics';
import {
  coarseQuantileMs,
  countLatencies,
  type RequestGroup,
  type RequestTally,
} from '../../../../sim/record/schema.ts';
import {
  countRequests,
  outcomesByBucket,
  outcomesOfTally,
  type RequestOutcomes,
  sumOutcomes,
  tallyAt,
} from './outcomes.ts';
import {
  findSlowThresholds,
  isDisturbed,
  MIN_P99_SAMPLE_SIZE,
  MIN_REQUEST_SAMPLE_SIZE,
  type RequestScope,
  type RunRequestStats,
  requestGroupsInScope,
  type SlowRequestThreshold,
  slowLimitOf,
  splitByVariant,
} from './slow-limits.ts';

/** A slow period has at least this many slow requests per seed, beyond what the rate before the fault explains. */
const MIN_SLOW_PERIOD_REQUESTS = 3;
/** The usual rate of slow requests is an estimate, so a slow period must exceed it by this many standard errors. */
const CALM_RATE_ERRORS = 3;

/** A span of the run. A request belongs to the span in which it was sent. */
export interface TimeSpan {
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * The time from the first disturbance until no variant harms requests any more. Harm is counted only within it, so that
 * the chance tail of the calm time after it adds neither counts nor noise.
 */
export interface Incident extends TimeSpan {
  readonly limits: readonly SlowRequestThreshold[];
  /** The span in which each variant lost or delayed requests. A variant that harmed none has no entry. */
  readonly spans: readonly (TimeSpan & { readonly variant: string })[];
}

/** What the clients of one trial suffered in an incident. */
export interface TrialHarm {
  readonly lost: number;
  /** Slow requests beyond the trial's own rate before the disturbance. */
  readonly slow: number;
  /** The outcomes of all requests sent during the incident, without subtracting the usual rate of slow ones. */
  readonly sent: RequestOutcomes;
}

/** Finds the span in which requests were lost or slow. Null if none was, or if the records are too old to tell. */
export function findIncident(runs: readonly RunRequestStats[], limits = findSlowThresholds(runs)): Incident | null {
  if (runs.some(({ sent }) => sent === undefined)) return null;
  const spans = splitByVariant(runs).flatMap((own) => harmedSpan(own, limits) ?? []);
  if (spans.length === 0) return null;
  const disturbances = runs.map(({ sent, scenario }) => Math.max(scenario.warmupMs, sent?.disturbedAtMs ?? Infinity));
  return {
    limits,
    spans,
    fromMs: Math.min(...disturbances, ...spans.map(({ fromMs }) => fromMs)),
    toMs: Math.max(...spans.map(({ toMs }) => toMs)),
  };
}

/** The span from a variant's first lost request or slow period to its last, over all its seeds. */
function harmedSpan(
  runs: readonly RunRequestStats[],
  limits: readonly SlowRequestThreshold[],
): Incident['spans'][number] | undefined {
  const [first] = runs;
  if (first === undefined) return undefined;
  const { widthMs, count } = first.buckets;
  const { warmupMs, durationMs } = first.scenario;
  const bySeed = runs.map((run) => outcomesByBucket(run, limits));
  const buckets = Array.from({ length: count }, (_, i) =>
    sumOutcomes((i + 1) * widthMs <= warmupMs ? [] : bySeed.flatMap((outcomes) => outcomes[i] ?? [])),
  );
  const calm = sumOutcomes(
    runs.flatMap((run) => (run.sent?.groups ?? []).map((group) => splitAtDisturbance(run, group, limits).calm)),
  );
  const answered = calm.good + calm.slow;
  const allowedRate = answered === 0 ? 0 : (calm.slow + CALM_RATE_ERRORS * Math.sqrt(calm.slow + 1)) / answered;
  const surplus = buckets.map(({ good, slow }) => slow - allowedRate * (good + slow));
  const harmed = [
    ...boundsOfSlowPeriods(surplus, MIN_SLOW_PERIOD_REQUESTS * runs.length),
    ...buckets.flatMap(({ lost }, i) => (lost > 0 ? i : [])),
  ];
  if (harmed.length === 0) return undefined;
  const firstMs = Math.min(...harmed) * widthMs;
  const disturbedAtMs = Math.min(...runs.map(({ sent }) => sent?.disturbedAtMs ?? Infinity));
  const toMs = Math.min(durationMs, (Math.max(...harmed) + 1) * widthMs);
  // Requests that were under way at the disturbance must not date the harm a whole bucket earlier.
  const isFromDisturbance = disturbedAtMs <= firstMs + widthMs && disturbedAtMs < toMs;
  return {
    variant: first.variant.name,
    fromMs: Math.max(warmupMs, firstMs, isFromDisturbance ? disturbedAtMs : 0),
    toMs,
  };
}

/**
 * The indexes at which periods with a sum of at least `least` begin and end (Page's CUSUM). The sum is capped at
 * `least`, so that a large period does not hide a later, small one.
 */
function boundsOfSlowPeriods(surplus: readonly number[], least: number): number[] {
  const ends: number[] = [];
  let start = 0;
  let total = 0;
  for (const [i, value] of surplus.entries()) {
    if (total === 0) start = i;
    total = Math.max(0, Math.min(least, total + value));
    if (total === least && value > 0) ends.push(start, i);
  }
  return ends;
}

/**
 * Splits a group's requests into those before the disturbance, which give the usual rate of slow requests, and those
 * judged against that rate. In an undisturbed trial all requests count as usual, unless `slowAbove` is set.
 */
function splitAtDisturbance(run: RunRequestStats, group: RequestGroup, limits: readonly SlowRequestThreshold[]) {
  const limit = slowLimitOf(group, limits);
  const before = outcomesOfTally(group.before, limit);
  const after = outcomesOfTally(group.after, limit);
  const hasCalm = isDisturbed(run)
    ? countRequests(before) >= MIN_REQUEST_SAMPLE_SIZE
    : run.scenario.slowAboveMs === undefined;
  return hasCalm ? { calm: before, judged: after } : { calm: sumOutcomes([]), judged: sumOutcomes([before, after]) };
}

export function measureHarm(run: RunRequestStats, incident: Incident): TrialHarm {
  const { groups = [], unanswered = [] } = run.sent ?? {};
  const { limits } = incident;
  const later = bucketsAfter(run, incident);
  const slow = groups.map((group) => {
    const { calm, judged } = splitAtDisturbance(run, group, limits);
    if (countRequests(judged) === 0) return 0;
    const rest = outcomesIn(group, later, limits);
    const calmRate = calm.slow / Math.max(1, calm.good + calm.slow);
    return Math.max(0, judged.slow - rest.slow - calmRate * (judged.good + judged.slow - rest.good - rest.slow));
  });
  const within = bucketsInSpan(run, incident);
  const ofClients = { good: 0, slow: 0, lost: sum(within.map((bucket) => unanswered[bucket] ?? 0)) };
  return {
    lost: ofClients.lost + sum(groups.map(({ before, after }) => before.lost + after.lost)),
    slow: Math.round(sum(slow)),
    sent: sumOutcomes([ofClients, ...groups.map((group) => outcomesIn(group, within, limits))]),
  };
}

function outcomesIn(
  group: RequestGroup,
  buckets: readonly number[],
  limits: readonly SlowRequestThreshold[],
): RequestOutcomes {
  const limit = slowLimitOf(group, limits);
  return sumOutcomes(buckets.map((bucket) => outcomesOfTally(tallyAt(group, bucket), limit)));
}

export function requestTalliesIn(
  run: RunRequestStats,
  buckets: readonly number[],
  scope: RequestScope,
): RequestTally[] {
  return requestGroupsInScope([run], scope).flatMap((group) => buckets.map((bucket) => tallyAt(group, bucket)));
}

/** A latency quantile of the requests sent in the given time buckets, to two digits; null with too few requests. */
export function latencyQuantileMs(
  run: RunRequestStats,
  buckets: readonly number[],
  scope: RequestScope,
  quantile: number,
  minRequests = MIN_P99_SAMPLE_SIZE,
): number | null {
  const histograms = requestTalliesIn(run, buckets, scope).map(({ latencies }) => latencies);
  const valueMs = coarseQuantileMs(histograms, quantile);
  if (valueMs === null || sum(histograms.map((histogram) => countLatencies(histogram))) < minRequests) return null;
  // Latencies cluster just above a round timeout, and interpolation would spread them over the whole bin.
  const hasWarmUp = buckets.some((bucket) => bucket * run.buckets.widthMs < run.scenario.warmupMs);
  return Math.min(Number(valueMs.toPrecision(2)), longestLatencyMs(run, scope.op, hasWarmUp) ?? Infinity);
}

/** The latency of an operation's longest request. The totals leave out the warm-up, which only the series have. */
export function longestLatencyMs({ operations }: RunRequestStats, op: string, withWarmUp: boolean): number | null {
  const { latency, series } = operations.find((each) => each.op === op) ?? {};
  const all = [latency?.maxMs, ...(withWarmUp && series ? series.maxMs : [])];
  return all.reduce<number>((most, ms) => Math.max(most, ms ?? 0), 0) || null;
}

/** The indexes of the time buckets that begin after a span. */
export function bucketsAfter(run: RunRequestStats, { toMs }: TimeSpan): number[] {
  return bucketsInSpan(run, { fromMs: Math.ceil(toMs / run.buckets.widthMs) * run.buckets.widthMs, toMs: Infinity });
}

/** The indexes of the time buckets that a span touches. */
export function bucketsInSpan({ buckets: { widthMs, count } }: RunRequestStats, { fromMs, toMs }: TimeSpan): number[] {
  const first = Math.floor(fromMs / widthMs);
  return Array.from({ length: Math.min(count, Math.ceil(toMs / widthMs)) - first }, (_, i) => first + i);
}
