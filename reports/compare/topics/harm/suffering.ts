import { mean, sum } from 'simple-statistics';
import { builtInFigure } from '../../../../sim/record/schema.ts';
import { MIN_AMOUNT } from '../../statistics/harm/gaps.ts';
import { measureHarm, type TimeSpan } from '../../statistics/harm/incident.ts';
import { addOutcomes, countRequests, doOnlyWritesFail } from '../../statistics/harm/outcomes.ts';
import type { SlowLimit } from '../../statistics/harm/slow-limits.ts';
import { TIE_MARGIN } from '../../statistics/margins.ts';
import { arrangeTrials } from '../../statistics/trials.ts';
import type { Compared } from '../topic.ts';
import { findStrain, type Strain } from './strain.ts';

/** What the clients of one variant suffered, in means over the seeds. */
export interface Suffering extends TimeSpan {
  readonly variant: string;
  readonly lost: number;
  /** Present if all lost requests are writes. */
  readonly isOfWrites?: true;
  readonly slow: number;
  /** Whether many more requests were slow, as they are in calm times too. */
  readonly isBeyondUsual: boolean;
  /** Of the requests that were sent in the span. */
  readonly lostShare: number;
  readonly slowShare: number;
  readonly limits: readonly SlowLimit[];
  readonly strain: Strain | undefined;
}

/** An outage that occurs on every seed, with its mean length. */
export interface LongOutage {
  readonly ms: number;
  readonly isTotal: boolean;
  readonly atLeast: boolean;
}

/** Undefined if the variant harmed too few requests to speak of. */
export function findSuffering(
  variant: string,
  { comparison, records, scorecard, decision }: Compared,
): Suffering | undefined {
  const { incident } = scorecard.harm;
  const spells = incident?.spans.find((each) => each.variant === variant);
  if (incident === null || spells === undefined) return undefined;
  const runs = arrangeTrials(comparison, records).ran(variant);
  const harms = runs.map((run) => measureHarm(run, incident));
  const lost = mean(harms.map((harm) => harm.lost));
  const slow = Math.round(mean(harms.map((harm) => harm.slow)));
  const isMany = lost + slow >= MIN_AMOUNT.harmed;
  // A few long waits can decide a comparison.
  const isDeciding = slow > 0 && decision.figure === scorecard.harm.names.time && variant === decision.front?.against;
  if (lost === 0 && !isMany && !isDeciding) return undefined;
  const sentIn = (time: TimeSpan) => addOutcomes(runs.map((run) => measureHarm(run, { ...incident, ...time }).sent));
  // The counts are of the whole incident, so its times apply if many slow requests lie outside the variant's spells.
  const isScattered = (lost + slow) * runs.length > (1 + TIE_MARGIN) * (sentIn(spells).lost + sentIn(spells).slow);
  const span = isScattered ? { variant, fromMs: incident.fromMs, toMs: incident.toMs } : spells;
  const sent = sentIn(span);
  return {
    ...span,
    // A request that is lost on only one of the seeds must not be rounded away.
    lost: Math.round(lost) || lost,
    ...(doOnlyWritesFail(runs) && { isOfWrites: true }),
    slow,
    isBeyondUsual: sent.slow > (1 + TIE_MARGIN) * sum(harms.map((harm) => harm.slow)),
    lostShare: sent.lost / countRequests(sent),
    slowShare: sent.slow / countRequests(sent),
    limits: incident.limits,
    strain: isMany ? findStrain(runs, scorecard, { fromMs: span.fromMs, toMs: span.toMs }) : undefined,
  };
}

export function findLongOutage(variant: string, { comparison, records }: Compared): LongOutage | undefined {
  const runs = arrangeTrials(comparison, records).ran(variant);
  const figures = runs.map((run) => builtInFigure(run, 'outageMs'));
  const lengths = figures.map((figure) => figure?.value ?? 0);
  if (lengths.length === 0 || lengths.includes(0) || mean(lengths) < MIN_AMOUNT.outage) return undefined;
  return {
    ms: mean(lengths),
    isTotal: runs.every(({ outage }) => outage?.ok === 0),
    atLeast: figures.some((figure) => figure?.atLeast),
  };
}

/** A single variant without objectives asks what happens, and an outage is then the answer. */
export function findHeadlineOutage(compared: Compared): LongOutage | undefined {
  const { variants, slos, baseline } = compared.scorecard;
  const isOpen = variants.length === 1 && slos.length === 0 && compared.records[0]?.scenario.answeredBy === undefined;
  return isOpen ? findLongOutage(baseline, compared) : undefined;
}
