import { mean, sum } from 'simple-statistics';
import { type RunRecord, readBuiltInFigure } from '../../../../sim/record/schema.ts';
import { MIN_LARGE_GAP_BY_KIND } from '../../statistics/harm/gaps.ts';
import { bucketsInSpan, measureHarm, type TimeSpan } from '../../statistics/harm/incident.ts';
import { countRequests, doOnlyWritesFail, outcomesByBucket, sumOutcomes } from '../../statistics/harm/outcomes.ts';
import type { SlowRequestThreshold } from '../../statistics/harm/slow-limits.ts';
import { TIE_MARGIN } from '../../statistics/margins.ts';
import { indexTrials } from '../../statistics/trials.ts';
import type { DecidedComparison } from '../topic.ts';
import { findTransientSloMiss, type TransientSloMiss } from './transient-miss.ts';

/** Fewer slow requests of an only variant are not worth a line. */
export const MIN_SLOW_REQUESTS = 5;

/** A burst has this share of the slow requests, in at most this share of their time. */
const MIN_BURST_REQUESTS_SHARE = 0.75;
const MAX_BURST_TIME_SHARE = 1 / 3;

/** The requests that one variant lost or delayed during the incident, as means over the seeds. */
export interface IncidentImpact extends TimeSpan {
  readonly variant: string;
  readonly lost: number;
  /** Present if all lost requests are writes. */
  readonly isOfWrites?: true;
  /** From the first failed request to the last. Slow requests do not widen it. */
  readonly failing?: TimeSpan;
  /** The same for the slow requests, if others failed. */
  readonly slowing?: TimeSpan;
  /** The time in which most slow requests fall, if that is far shorter than the time from the first to the last. */
  readonly burst?: TimeSpan;
  readonly slow: number;
  /** The slow requests of the kinds for which the scenario writes no limit. */
  readonly slowWithoutLimit: number;
  /** Whether `slow` counts only the excess, because many requests are also slow outside the incident. */
  readonly isBeyondUsual: boolean;
  /** The lost requests as a share of all requests sent in the span. */
  readonly lostShare: number;
  readonly slowShare: number;
  readonly limits: readonly SlowRequestThreshold[];
  readonly strain: TransientSloMiss | undefined;
}

/** An outage that occurs on every seed, with its mean length. */
export interface LongOutage {
  readonly ms: number;
  readonly isTotal: boolean;
  readonly atLeast: boolean;
}

/** Measures the incident's impact on a variant's clients. Undefined if too few requests were harmed to mention. */
export function findIncidentImpact(
  variant: string,
  { comparison, records, scorecard, decision }: DecidedComparison,
): IncidentImpact | undefined {
  const { incident } = scorecard.harm;
  const ownSpan = incident?.spans.find((each) => each.variant === variant);
  if (incident === null || ownSpan === undefined) return undefined;
  const runs = indexTrials(comparison, records).ran(variant);
  const harms = runs.map((run) => measureHarm(run, incident));
  const lost = mean(harms.map((harm) => harm.lost));
  const slow = Math.round(mean(harms.map((harm) => harm.slow)));
  const isMany = lost + slow >= MIN_LARGE_GAP_BY_KIND.harmed;
  // A few long waits can decide a comparison.
  const isDeciding = slow > 0 && decision.figure === scorecard.harm.names.time && variant === decision.front?.against;
  const isNotable = scorecard.variants.length === 1 && slow >= MIN_SLOW_REQUESTS;
  if (lost === 0 && !isMany && !isDeciding && !isNotable) return undefined;
  const unwritten = { ...incident, limits: incident.limits.filter(({ source }) => source !== 'written') };
  const sentIn = (time: TimeSpan) => sumOutcomes(runs.map((run) => measureHarm(run, { ...incident, ...time }).sent));
  // The counts cover the whole incident, so use its span if many slow requests lie outside the variant's own span.
  const isScattered = (lost + slow) * runs.length > (1 + TIE_MARGIN) * (sentIn(ownSpan).lost + sentIn(ownSpan).slow);
  const span = isScattered ? { variant, fromMs: incident.fromMs, toMs: incident.toMs } : ownSpan;
  const sent = sentIn(span);
  const slowing = lost > 0 && slow > 0 ? spanWith('slow', runs, incident.limits, span) : undefined;
  const burst = findBurst(runs, incident.limits, slowing ?? span);
  return {
    ...span,
    // A request that is lost on only one of the seeds must not be rounded away.
    lost: Math.round(lost) || lost,
    ...(doOnlyWritesFail(runs) && { isOfWrites: true }),
    ...(lost > 0 && { failing: spanWith('lost', runs, incident.limits, span) }),
    ...(slowing && { slowing }),
    ...(burst && { burst }),
    slow,
    slowWithoutLimit: mean(runs.map((run) => measureHarm(run, unwritten).slow)),
    isBeyondUsual: sent.slow > (1 + TIE_MARGIN) * sum(harms.map((harm) => harm.slow)),
    lostShare: sent.lost / countRequests(sent),
    slowShare: sent.slow / countRequests(sent),
    limits: incident.limits,
    strain: isMany ? findTransientSloMiss(runs, scorecard, { fromMs: span.fromMs, toMs: span.toMs }) : undefined,
  };
}

/** Narrows a span to the time from its first request with this outcome to its last. */
function spanWith(
  outcome: 'lost' | 'slow',
  runs: readonly RunRecord[],
  limits: readonly SlowRequestThreshold[],
  { fromMs, toMs }: TimeSpan,
): TimeSpan {
  const edges = runs.flatMap((run) => {
    const outcomes = outcomesByBucket(run, limits);
    const hit = bucketsInSpan(run, { fromMs, toMs }).filter((bucket) => outcomes[bucket]?.[outcome]);
    return hit.length > 0 ? [Math.min(...hit), Math.max(...hit) + 1].map((edge) => edge * run.buckets.widthMs) : [];
  });
  if (edges.length === 0) return { fromMs, toMs };
  return { fromMs: Math.max(fromMs, Math.min(...edges)), toMs: Math.min(toMs, Math.max(...edges)) };
}

function findBurst(runs: readonly RunRecord[], limits: readonly SlowRequestThreshold[], span: TimeSpan) {
  const [first] = runs;
  if (first === undefined) return undefined;
  const bySeed = runs.map((run) => outcomesByBucket(run, limits));
  const buckets = bucketsInSpan(first, span);
  const counts = buckets.map((bucket) => sum(bySeed.map((outcomes) => outcomes[bucket]?.slow ?? 0)));
  const least = Math.max(1, MIN_BURST_REQUESTS_SHARE * sum(counts));
  const { widthMs } = first.buckets;
  for (let length = 1; length <= MAX_BURST_TIME_SHARE * counts.length; length++) {
    const start = buckets.find((_, i) => sum(counts.slice(i, i + length)) >= least);
    if (start !== undefined)
      return { fromMs: Math.max(span.fromMs, start * widthMs), toMs: Math.min(span.toMs, (start + length) * widthMs) };
  }
  return undefined;
}

export function findLongOutage(variant: string, { comparison, records }: DecidedComparison): LongOutage | undefined {
  const runs = indexTrials(comparison, records).ran(variant);
  const figures = runs.map((run) => readBuiltInFigure(run, 'outageMs'));
  const lengths = figures.map((figure) => figure?.value ?? 0);
  if (lengths.length === 0 || lengths.includes(0) || mean(lengths) < MIN_LARGE_GAP_BY_KIND.outage) return undefined;
  return {
    ms: mean(lengths),
    isTotal: runs.every(({ outage }) => outage?.ok === 0),
    atLeast: figures.some((figure) => figure?.atLeast),
  };
}
