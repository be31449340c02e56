import { isWithin, type Period } from '../log/period.ts';
import { clockErrorMs, durationOf, type ProxyLog } from '../log/read-log.ts';
import { type FailurePeriod, findIdlePeriods, findOutagesAndErrors } from './failures.ts';
import { inferProxyRules, type ProxyRules } from './rules.ts';
import { type FittedServiceTime, findSlowPeriods, fitServiceTime, type SlowPeriod } from './service-time.ts';
import { inferSlots, splitWaitAndService } from './slots.ts';
import { isAnswered, type Visit, visitsByBackend } from './visits.ts';
import { inferWeights } from './weights.ts';

/** The model of one backend: a first-in, first-out queue in front of a number of service slots. */
export interface BackendFit {
  readonly name: string;
  readonly weight: number;
  readonly slots: number;
  /** False if the log never shows a queue on this backend, so that `slots` is a guess. */
  readonly hasQueued: boolean;
  readonly service: FittedServiceTime;
  /** The periods in which the backend was slower than its peers, and by how much. */
  readonly slow: readonly SlowPeriod[];
  readonly outages: readonly FailurePeriod[];
  readonly errors: readonly FailurePeriod[];
  /**
   * The periods in which a health check or an operator kept the backend out of rotation, as they would under any
   * policy.
   */
  readonly absences: readonly Period[];
}

export interface Fit {
  readonly backends: readonly BackendFit[];
  readonly rules: ProxyRules;
  readonly durationMs: number;
}

/**
 * Fits a queueing model to each backend in a proxy's log. The log must have at least one answered request.
 *
 * @param policy - The balancing policy under which the log was written.
 * @param turns - All requests that the policy distributed, including those that are not replayed.
 */
export function fitBackends(log: ProxyLog, policy: string, turns = log.requests): Fit {
  const { requests } = log;
  const durationMs = durationOf(log);
  const groups = visitsByBackend(requests);
  const queues = inferSlots(
    groups.map(([, visits]) => visits.filter(isAnswered)),
    clockErrorMs(log),
  );
  const seen = groups.map(([name, visits], i) => {
    const { slots = 1, hasQueued = false } = queues[i] ?? {};
    const services = splitWaitAndService(visits.filter(isAnswered), slots);
    // Under a hash policy, a backend is idle whenever its keys get no requests, so only pauses after a failure count.
    const pauses = findIdlePeriods(visits, requests, groups.length).filter(
      (each) => each.failedMs !== undefined || policy !== 'hash',
    );
    return { name, visits, slots, hasQueued, services, pauses };
  });
  const allPauses = seen.flatMap(({ pauses }) => pauses);
  const rules = inferProxyRules(
    log,
    seen.flatMap(({ visits }) => visits),
    allPauses,
  );
  const undisturbed = turns.filter(
    ({ atMs, attempts }) => attempts.length > 0 && !allPauses.some((pause) => isWithin(pause, atMs)),
  );
  const weights =
    policy === 'round-robin'
      ? inferWeights(
          seen.map(({ name }) => name),
          undisturbed,
        )
      : undefined;
  const backends = seen.map(({ visits, services, pauses, ...backend }, i) => {
    const peers = seen.map((peer) => peer.services).filter((each) => each !== services && each.length > 0);
    const hasAnswered = services.length > 0;
    const service = fitServiceTime(hasAnswered ? services : (peers[0] ?? []), durationMs);
    const slow = hasAnswered ? findSlowPeriods(service, services, peers, durationMs) : [];
    return {
      ...backend,
      weight: weights?.[i] ?? 1,
      service,
      slow,
      ...findOutagesAndErrors(withoutQueueTimeouts(visits, slow), pauses, durationMs),
      absences: pauses.filter(({ failedMs }) => failedMs === undefined || rules.failTimeoutMs === 0),
    };
  });
  return { backends, rules, durationMs };
}

/**
 * Drops the time-outs in a slow backend's queue. The replay produces those itself, and another policy may avoid them.
 */
function withoutQueueTimeouts(visits: readonly Visit[], slow: readonly SlowPeriod[]): readonly Visit[] {
  let isSlow = false;
  return visits.filter(({ outcome, atMs }) => {
    if (outcome === 'answered') isSlow = slow.some((period) => isWithin(period, atMs));
    return !(isSlow && outcome === 'timeout');
  });
}
