import type { ProxyLog } from '../log/read-log.ts';
import { type Failing, failuresOf, pausesOf } from './failures.ts';
import { type ProxyRules, rulesOf } from './rules.ts';
import { type ServiceTime, type Spell, serviceTimeOf, slowSpells } from './service-time.ts';
import { servicesOf, slotsOf } from './slots.ts';
import { isAnswered, isWithin, type Period, type Visit, visitsByBackend } from './visits.ts';
import { weightsOf } from './weights.ts';

/** A backend as a first-in, first-out queue before a number of slots. */
export interface BackendFit {
  readonly name: string;
  readonly weight: number;
  readonly slots: number;
  /** False if the log shows no queue on it, so that `slots` is a guess. */
  readonly hasQueued: boolean;
  readonly service: ServiceTime;
  /** When it was slower than its peers, and by how much. */
  readonly slow: readonly Spell[];
  readonly outages: readonly Failing[];
  readonly errors: readonly Failing[];
  /** When a health check or an operator kept it out of rotation, as they would under any policy. */
  readonly absences: readonly Period[];
}

export interface Fit {
  readonly backends: readonly BackendFit[];
  readonly rules: ProxyRules;
  readonly durationMs: number;
}

/** @param policy - The one under which the log was written. The log has at least one answer. */
export function fitBackends(log: ProxyLog, policy: string): Fit {
  const { requests } = log;
  const durationMs = Math.ceil(requests.at(-1)?.atMs ?? 0) + 1;
  const groups = visitsByBackend(requests);
  // The times of n random events in a second are off from even steps by about 1 / (2 √n) s.
  const errorMs = log.hasWholeSeconds ? 500 / Math.sqrt((1_000 * requests.length) / durationMs) : 1;
  const queues = slotsOf(
    groups.map(([, visits]) => visits.filter(isAnswered)),
    errorMs,
  );
  const seen = groups.map(([name, visits], i) => {
    const { slots = 1, hasQueued = false } = queues[i] ?? {};
    const services = servicesOf(visits.filter(isAnswered), slots);
    // Under a hash, a backend is idle whenever its keys are.
    const pauses = pausesOf(visits, requests, groups.length).filter(
      (each) => each.failedMs !== undefined || policy !== 'hash',
    );
    return { name, visits, slots, hasQueued, services, pauses };
  });
  const allPauses = seen.flatMap(({ pauses }) => pauses);
  const rules = rulesOf(
    log,
    seen.flatMap(({ visits }) => visits),
    allPauses,
  );
  const undisturbed = requests.filter(({ atMs }) => !allPauses.some((pause) => isWithin(pause, atMs)));
  const weights =
    policy === 'round-robin'
      ? weightsOf(
          seen.map(({ name }) => name),
          undisturbed,
        )
      : undefined;
  const backends = seen.map(({ visits, services, pauses, ...backend }, i) => {
    const peers = seen.map((peer) => peer.services).filter((each) => each !== services && each.length > 0);
    const hasAnswered = services.length > 0;
    const service = serviceTimeOf(hasAnswered ? services : (peers[0] ?? []), durationMs);
    const slow = hasAnswered ? slowSpells(service, peers, durationMs) : [];
    return {
      ...{ ...backend, weight: weights?.[i] ?? 1, service, slow },
      ...failuresOf(withoutQueueTimeouts(visits, slow), pauses, durationMs),
      absences: pauses.filter(({ failedMs }) => failedMs === undefined || rules.failTimeoutMs === 0),
    };
  });
  return { backends, rules, durationMs };
}

/** The replay has its own time-outs in the queue of a slow backend, and another policy may avoid them. */
function withoutQueueTimeouts(visits: readonly Visit[], slow: readonly Spell[]): readonly Visit[] {
  let isSlow = false;
  return visits.filter(({ outcome, atMs }) => {
    if (outcome === 'answered') isSlow = slow.some((spell) => isWithin(spell, atMs));
    return !(isSlow && outcome === 'timeout');
  });
}
