import { sum } from 'simple-statistics';
import { noticeIf } from '../../../input/notices.ts';
import type { Sign } from '../../../record/schema.ts';
import { isAnswered, type Visit } from '../fit/visits.ts';
import { isClientErrorStatus, latencyOf, type ProxiedRequest } from '../log/proxied-request.ts';
import { durationOf, type ProxyLog } from '../log/read-log.ts';
import { type ByBackend, medianMs } from './measures.ts';
import { longPolls } from './routes.ts';

/**
 * Long-lived connections mislead a policy once their total open time exceeds this share of that of ordinary requests.
 */
const MIN_LONG_CONNECTION_SHARE = 0.4;
/** A 4xx that took less than this share of the typical latency never waited in the backend's queue. */
const MAX_REFUSAL_COST = 0.2;

/**
 * Removes the requests that occupy no service slot: WebSockets, long polls and quick 4xx answers. A request whose first
 * connection was dropped is moved to the time at which it did connect, or later requests would seem to overtake it in
 * the queue.
 *
 * @param keepsRefusals - True if a backend is to blame for the 4xx answers, which then stay in.
 */
export function keepOrdinaryRequests(
  log: ProxyLog,
  backends: ByBackend,
  keepsRefusals: boolean,
  dropped: readonly Visit[],
) {
  const served = backends.map((visits) =>
    visits.filter((visit) => !isClientErrorStatus(visit) && visit.outcome !== 'failed'),
  );
  const routes = longPolls(served);
  const polls = new Set(routes.flatMap(({ visits }) => visits.map(({ request }) => request)));
  const usualMs = medianMs(served.flat().filter((visit) => isAnswered(visit) && !polls.has(visit.request)));
  const isQuickRefusal = (request: ProxiedRequest) =>
    !keepsRefusals &&
    request.attempts.slice(0, 1).some(isClientErrorStatus) &&
    latencyOf(request) < MAX_REFUSAL_COST * usualMs;
  const late = new Set(dropped.map(({ request }) => request));
  const requests = log.requests
    .filter((request) => !polls.has(request) && !isQuickRefusal(request))
    .map((request) => (late.has(request) ? withReconnectAsWait(request) : request));

  const maxHarmlessMs = MIN_LONG_CONNECTION_SHARE * usualMs * requests.length;
  const isStretch = log.whole.requests > log.requests.length;
  const leftOut = (what: 'sockets' | 'polls' | 'refusals', count: number) =>
    noticeIf(count > 0, 'left-out-of-replay', { what, count, isStretch });
  const notices = [
    ...log.notices,
    ...leftOut('sockets', log.sockets.length),
    ...leftOut('polls', polls.size),
    ...leftOut('refusals', log.requests.length - requests.length - polls.size),
  ];
  // The replay begins with the first remaining request, so all times are shifted to count from it.
  const startMs = requests[0]?.atMs ?? 0;
  const shifted = (request: ProxiedRequest) => ({ ...request, atMs: request.atMs - startMs });
  return {
    log: { ...log, requests: requests.map(shifted), clockMs: log.clockMs + startMs, notices },
    turns: [...log.requests, ...log.sockets]
      .map(shifted)
      .filter(({ atMs }) => atMs >= 0)
      .sort((a, b) => a.atMs - b.atMs),
    sockets: longConnectionSign(log, log.sockets, null, maxHarmlessMs),
    polls: longConnectionSign(log, [...polls], routes[0]?.route ?? '', maxHarmlessMs),
  };
}

/** Reports long-lived connections if together they were open for longer than `maxHarmlessMs`. */
function longConnectionSign(
  log: ProxyLog,
  long: readonly ProxiedRequest[],
  route: string | null,
  maxHarmlessMs: number,
): Sign[] {
  const endMs = durationOf(log);
  const openMs = (all: readonly ProxiedRequest[]) =>
    sum(all.map((each) => Math.max(0, Math.min(endMs, each.atMs + latencyOf(each)) - Math.max(0, each.atMs))));
  if (openMs(long) <= maxHarmlessMs) return [];
  const share = openMs(long) / (openMs(log.requests) + openMs(log.sockets));
  return [{ kind: 'long-connections', route, count: long.length, share }];
}

/** Treats the whole seconds of a request's last attempt as time spent reconnecting, not as time on the backend. */
function withReconnectAsWait(request: ProxiedRequest): ProxiedRequest {
  const { attempts, waitMs = 0 } = request;
  const last = attempts.at(-1);
  if (last === undefined) return request;
  const tookMs = last.tookMs % 1_000;
  return { ...request, waitMs: waitMs + last.tookMs - tookMs, attempts: attempts.with(-1, { ...last, tookMs }) };
}
