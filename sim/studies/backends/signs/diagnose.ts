import { isHashPolicy } from '../../../../reports/compare/backends/voiding.ts';
import type { ProxyLogAnalysis, Sign, Suspect } from '../../../record/schema.ts';
import { isAnswered, type Visit, visitsByBackend } from '../fit/visits.ts';
import { inferWeights } from '../fit/weights.ts';
import { isClientErrorStatus, type ProxiedRequest } from '../log/proxied-request.ts';
import { clockErrorMs, durationOf, type ProxyLog } from '../log/read-log.ts';
import { findSignsOfCache } from './cache.ts';
import { failingBackends } from './failing-backend.ts';
import { markedDownSign } from './marked-down.ts';
import { type ByBackend, shareOf } from './measures.ts';
import { keepOrdinaryRequests } from './ordinary.ts';
import { droppedConnects, listenQueueSign, sheddingSign } from './overload.ts';
import { classifyPicks, type PickPattern } from './picks.ts';
import { sharedBottleneckSign } from './shared-bottleneck.ts';
import { suspectsOf } from './suspects.ts';
import { undetectableSigns } from './unseen.ts';

export type Findings = Pick<ProxyLogAnalysis, 'signs' | 'suspects' | 'unseen'>;

export interface Diagnosis extends Findings {
  /** The part of the log that is fitted and replayed. */
  readonly log: ProxyLog;
  /** All requests, including those that are not replayed, on the same clock as `log`. */
  readonly turns: readonly ProxiedRequest[];
}

const MIN_STICKY_SHARE = 0.2;
const MIN_QUEUED_SHARE = 0.05;

/**
 * Looks for signs in a log that a replay on plain queues would get wrong. `policy` is the policy assumed to be in use.
 */
export function diagnose(whole: ProxyLog, policy: string): Diagnosis {
  const { requests, clockMs } = whole;
  const picks = pickPatternOfLog(whole);
  const isByUrl = isHashPolicy(policy) || picks.kind === 'by-url';
  const bypasses = policyBypassSigns(requests, policy === 'client-hash' ? { kind: 'by-client', share: 1 } : picks);
  const backends = visitListsOf(requests);
  const isPinned = isByUrl || bypasses.some(({ kind }) => kind === 'sticky');
  const shedding = sheddingSign(backends, clockMs);
  // A backend that sheds more load than the others is weaker, not failing; removing it would make things worse.
  const failing = failingBackends(isPinned ? backends.map(oncePerUrl) : backends, clockMs).filter(
    ({ status }) => !shedding.some((sign) => sign.status === status),
  );
  const dropped = droppedConnects(backends);
  const { log, turns, ...long } = keepOrdinaryRequests(whole, backends, failing.length + shedding.length > 0, dropped);
  const answers = visitListsOf(log.requests)
    .map((visits) => visits.filter((visit) => isAnswered(visit) && !isClientErrorStatus(visit)))
    .filter(({ length }) => length > 0);
  const isRoundRobin = policy === 'round-robin';
  // Sticky sessions and a queue in the proxy also disturb the order of picks, which then says nothing about the policy.
  const byPolicy = bypasses.length === 0 ? picks : undefined;
  const suspects = [...wrongPolicySuspects(policy, byPolicy), ...suspectsOf(log, answers)];
  const timed = suspects.some(({ kind }) => kind === 'header-times') ? [] : answers;
  const signs = [
    ...markedDownSign(whole),
    ...failing,
    ...bypasses,
    ...shedding,
    ...long.sockets,
    ...listenQueueSign(dropped, backends),
    ...sharedBottleneckSign(timed, whole.hasWholeSeconds),
    ...(isByUrl ? [] : findSignsOfCache(timed)),
    ...long.polls,
  ];
  if (isRoundRobin && byPolicy?.kind === 'rotations') signs.push({ kind: 'several-balancers', drift: byPolicy.drift });
  return { log, turns, signs, suspects, unseen: undetectableSigns(whole, isRoundRobin, isByUrl) };
}

/**
 * True if the backends are picked in rotation, false if they are picked irregularly; undefined if the log shows
 * neither.
 */
export function looksLikeRoundRobin(log: ProxyLog): boolean | undefined {
  const picks = pickPatternOfLog(log);
  if (policyBypassSigns(log.requests, picks).length > 0) return undefined;
  if (picks.kind === 'rotation' || picks.kind === 'irregular') return picks.kind === 'rotation';
  if (picks.kind !== 'rotations') return undefined;
  // Power-of-two drifts as little as several independent rotations do, but only rotations keep exact shares.
  const names = visitsByBackend(log.requests).map(([name]) => name);
  return inferWeights(names, log.requests) !== undefined;
}

function pickPatternOfLog(log: ProxyLog): PickPattern {
  const { requests, sockets } = log;
  const blur = (clockErrorMs(log) * requests.length) / durationOf(log);
  return classifyPicks(visitListsOf([...requests, ...sockets.filter(({ atMs }) => atMs >= 0)]), blur);
}

/** Merges the findings of the worst and the typical stretch. A sign in either stretch holds for the whole log. */
export function mergeFindings(worst: Findings, usual: Findings | undefined): Findings {
  const topicOf = (each: Sign | Suspect) =>
    [each.kind, 'backend' in each && [each.backend, each.isReplayed], 'route' in each && each.route === null].join();
  const signs = uniqueBy([...worst.signs, ...(usual?.signs ?? [])], topicOf);
  return {
    signs,
    suspects: uniqueBy([...worst.suspects, ...(usual?.suspects ?? [])], topicOf),
    unseen: worst.unseen.filter(({ kind }) => !signs.some((sign) => sign.kind === kind)),
  };
}

/** Signs that something other than the policy picks the backend: sticky sessions, or a queue in the proxy. */
function policyBypassSigns(requests: readonly ProxiedRequest[], picks: PickPattern): readonly Sign[] {
  const sticky = shareOf(requests, ({ isSticky }) => isSticky);
  const queued = shareOf(requests, ({ isQueued }) => isQueued);
  const signs: Sign[] = [];
  if (sticky >= MIN_STICKY_SHARE) signs.push({ kind: 'sticky', by: 'cookie', share: sticky });
  else if (picks.kind === 'by-client') signs.push({ kind: 'sticky', by: 'address', share: picks.share });
  if (queued >= MIN_QUEUED_SHARE) signs.push({ kind: 'proxy-queue', share: queued });
  return signs;
}

/**
 * Checks the logged order of picks against the assumed policy, since a replay of the wrong policy may match by luck.
 */
function wrongPolicySuspects(policy: string, picks: PickPattern | undefined): readonly Suspect[] {
  const other = (seen: string): Suspect[] => [{ kind: 'other-policy', policy: seen }];
  if (picks?.kind === 'by-url' && !isHashPolicy(policy)) return other('hash');
  if ((policy === 'round-robin' || policy === 'random') && picks?.kind === 'least-open') return other('least-conn');
  if (policy === 'round-robin' && picks?.kind === 'irregular') return [{ kind: 'no-rotation' }];
  if (picks?.kind !== 'rotation') return [];
  const cannotRotate = [
    'hash',
    'random',
    'random-two',
    'ewma',
    'weighted-random',
    'least-time',
    ...(picks.mayBeLeastOpen ? [] : ['least-conn']),
  ];
  return cannotRotate.includes(policy) ? other('round-robin') : [];
}

function visitListsOf(requests: readonly ProxiedRequest[]): ByBackend {
  return visitsByBackend(requests).map(([, visits]) => visits);
}

/**
 * Counts each URL and status once, so that a popular missing URL is not blamed on the backend to which it is pinned.
 */
function oncePerUrl(visits: readonly Visit[]): readonly Visit[] {
  return uniqueBy(visits, ({ request, status }) => `${status} ${request.target}`);
}

function uniqueBy<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap((group) => group.slice(0, 1));
}
