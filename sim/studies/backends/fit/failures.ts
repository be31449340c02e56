import { median, sum } from 'simple-statistics';
import { ln } from '../../../base/math.ts';
import { firstWhere } from '../../../traffic/trace/sorted-order.ts';
import { isWithin, type Period } from '../log/period.ts';
import type { ProxiedRequest } from '../log/proxied-request.ts';
import { isAnswered, type Visit } from './visits.ts';

/** A period in which a share of a backend's attempts failed. */
export interface FailurePeriod extends Period {
  readonly share: number;
  /** The median time that a failed attempt took. */
  readonly afterMs: number;
}

/** A period in which the proxy sent a backend nothing. */
export interface Pause extends Period {
  /** When the backend's last attempt before the pause failed; undefined if the pause follows no failure. */
  readonly failedMs: number | undefined;
}

/** Failures belong to the same outage while fewer than this many successful answers lie between them. */
const MIN_ANSWERS_BETWEEN = 10;
/** Fewer failures count as scattered errors, not as an outage, unless the proxy took the backend out of rotation. */
const MIN_FAILURES = 5;
/** Scattered errors can bunch by chance, so an outage needs this log-likelihood ratio against their Poisson rate. */
const MIN_LOG_LIKELIHOOD_RATIO = 15;
/**
 * A backend that misses this many turns in a row is paused: under a random balancer the chance is below 1 in 10
 * million.
 */
const MIN_MISSED_TURNS = 25;

/** Finds the periods in which the proxy skipped an idle backend for many turns in a row. */
export function findIdlePeriods(
  visits: readonly Visit[],
  all: readonly ProxiedRequest[],
  backends: number,
): readonly Pause[] {
  const countBefore = (ms: number) => firstWhere(0, all.length, (i) => (all[i]?.atMs ?? 0) >= ms);
  const places = visits.map(({ atMs }) => countBefore(atMs));
  const turn = Math.max(backends, median(places.map((place, i) => place - (places[i - 1] ?? place))));
  const pauses: Pause[] = [];
  let busyUntilMs = 0;
  let failedMs = -Infinity;
  let fromMs = 0;
  for (const visit of [...visits, undefined]) {
    const untilMs = visit?.atMs ?? (all.at(-1)?.atMs ?? 0) + 1;
    const isAfterFailure = failedMs >= fromMs;
    const missed = (countBefore(untilMs) - countBefore(isAfterFailure ? fromMs : busyUntilMs)) / turn;
    // A pause is likely after a failure, so fewer missed turns are enough evidence.
    if (missed >= MIN_MISSED_TURNS / (isAfterFailure ? 3 : 1))
      pauses.push({ fromMs, untilMs, failedMs: isAfterFailure ? failedMs : undefined });
    if (visit === undefined) break;
    fromMs = visit.atMs;
    busyUntilMs = Math.max(busyUntilMs, visit.atMs + visit.tookMs);
    if (!isAnswered(visit)) failedMs = Math.max(failedMs, visit.atMs + visit.tookMs);
  }
  return pauses;
}

/**
 * Splits a backend's failures into outages and scattered errors. The errors become one failure rate over the whole log.
 */
export function findOutagesAndErrors(visits: readonly Visit[], pauses: readonly Pause[], endMs: number) {
  const runs: { first: number; last: number; failures: number }[] = [];
  for (const [i, visit] of visits.entries()) {
    if (isAnswered(visit)) continue;
    const run = runs.at(-1);
    if (run !== undefined && i - run.last <= MIN_ANSWERS_BETWEEN)
      Object.assign(run, { last: i, failures: run.failures + 1 });
    else runs.push({ first: i, last: i, failures: 1 });
  }
  const long = runs.filter(({ failures }) => failures >= MIN_FAILURES);
  const scattered = sum(runs.map(({ failures }) => (failures < MIN_FAILURES ? failures : 0)));
  const usualShare = (scattered + 0.1) / (100 + visits.length - sum(long.map(({ first, last }) => last + 1 - first)));
  const outages = runs.flatMap(({ first, last }) => {
    const run = visits.slice(first, last + 1);
    const failed = run.filter((visit) => !isAnswered(visit));
    const isLeftOut = () => failed.some(({ atMs, tookMs }) => pauses.some((pause) => isWithin(pause, atMs + tookMs)));
    const expected = usualShare * run.length;
    const surprise = failed.length * ln(failed.length / expected) - failed.length + expected;
    const isBeyondChance = failed.length >= MIN_FAILURES && surprise > MIN_LOG_LIKELIHOOD_RATIO;
    return isBeyondChance || isLeftOut() ? [outageOf(run, visits[last + 1]?.atMs, endMs)] : [];
  });
  const others = visits.filter(({ atMs }) => !outages.some((outage) => isWithin(outage, atMs)));
  const times = failedAttemptDurations(others);
  const share = times.length / others.length;
  const errors: FailurePeriod[] =
    times.length === 0 ? [] : [{ fromMs: 0, untilMs: endMs, share, afterMs: median(times) }];
  return { outages, errors };
}

/** Turns a run of failures into an outage, which ends midway between the last failed attempt and the next success. */
function outageOf(run: readonly Visit[], nextMs: number | undefined, endMs: number): FailurePeriod {
  const fromMs = run[0]?.atMs ?? 0;
  const { atMs = 0, tookMs = 0 } = run.at(-1) ?? {};
  const untilMs = Math.max(atMs + 1, nextMs === undefined ? endMs : (Math.min(atMs + tookMs, nextMs) + nextMs) / 2);
  // The failing share is measured by time, not by attempts, because a proxy seldom tries a backend that is down.
  const upMs = sum(run.map((visit, i) => (isAnswered(visit) ? (run[i + 1]?.atMs ?? untilMs) - visit.atMs : 0)));
  return { fromMs, untilMs, share: 1 - upMs / (untilMs - fromMs), afterMs: median(failedAttemptDurations(run)) };
}

function failedAttemptDurations(visits: readonly Visit[]): number[] {
  return visits.filter((visit) => !isAnswered(visit)).map(({ tookMs }) => tookMs);
}
