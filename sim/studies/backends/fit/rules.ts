import { max, median } from 'simple-statistics';
import { PROXY_DEFAULTS } from '../defaults.ts';
import { CLIENT_LEFT } from '../log/proxied-request.ts';
import type { ProxyLog } from '../log/read-log.ts';
import type { Pause } from './failures.ts';
import { isAnswered, type Visit } from './visits.ts';

/** How a proxy deals with slow and failing backends. */
export interface ProxyRules {
  readonly timeoutMs: number;
  /** Whether a failed request goes to another backend. */
  readonly retries: boolean;
  /** To how many in all, if it does. */
  readonly tries: number;
  /** How long a backend is left out after a failed attempt; 0: not at all. */
  readonly failTimeoutMs: number;
}

/** The proxy's defaults, unless the log shows other rules at work. */
export function inferProxyRules(
  { proxy, requests }: ProxyLog,
  visits: readonly Visit[],
  pauses: readonly Pause[],
): ProxyRules {
  const { timeoutMs, tries, failTimeoutMs = 0 } = PROXY_DEFAULTS[proxy];
  const unanswered = visits.filter((visit) => !isAnswered(visit));
  // Clients that give up act like a time-out without retries. The proxy's own rules come first where they show.
  const seenByProxy = unanswered.filter(({ status }) => status !== CLIENT_LEFT);
  const failed = seenByProxy.length > 0 ? seenByProxy : unanswered;
  const retried = failed.filter(({ isRetried }) => isRetried).length;
  const redispatched = requests.filter(({ isRedispatched }) => isRedispatched).length;
  const timeouts = failed.filter(({ outcome }) => outcome === 'timeout').map(({ tookMs }) => tookMs);
  const longestMs = max(visits.map((visit) => (isAnswered(visit) ? visit.tookMs : 0)));
  const loggedMs = timeouts.length === 0 ? 0 : median(timeouts);
  const leftOutMs = pauses.map(({ failedMs = Infinity, untilMs }) => untilMs - failedMs).filter((ms) => ms > 0);
  const isPassive = failTimeoutMs > 0 && leftOutMs.length > 0;
  return {
    // A backend may answer 504 itself, sooner than other requests succeed.
    timeoutMs: Math.ceil(loggedMs > 0.9 * longestMs ? loggedMs : Math.max(timeoutMs, 2 * longestMs)),
    retries: failed.length + redispatched === 0 ? tries !== 1 : retried + redispatched > failed.length - retried,
    tries: Math.max(
      tries === null || tries === 1 ? Infinity : tries,
      max(requests.map(({ attempts }) => attempts.length)),
    ),
    failTimeoutMs: failed.length === 0 ? failTimeoutMs : isPassive ? Math.round(median(leftOutMs)) : 0,
  };
}
