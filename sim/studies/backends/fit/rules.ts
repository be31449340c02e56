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
  /** The most backends that one request is tried on, if the proxy retries. */
  readonly tries: number;
  /** How long a backend is left out after a failed attempt; 0: not at all. */
  readonly failTimeoutMs: number;
}

/**
 * Infers the proxy's time-out and retry rules from the log. Where the log shows nothing, the proxy's defaults apply.
 */
export function inferProxyRules(
  { proxy, requests }: ProxyLog,
  visits: readonly Visit[],
  pauses: readonly Pause[],
): ProxyRules {
  const { timeoutMs, tries, failTimeoutMs = 0 } = PROXY_DEFAULTS[proxy];
  const unanswered = visits.filter((visit) => !isAnswered(visit));
  // The proxy never retries a request whose client hung up, so those requests would suggest that retries are off. They
  // count as failures only if the log has no other failed attempts.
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
    // A 504 that came sooner than other requests succeeded is the backend's own answer, not the proxy's time-out.
    timeoutMs: Math.ceil(loggedMs > 0.9 * longestMs ? loggedMs : Math.max(timeoutMs, 2 * longestMs)),
    retries: failed.length + redispatched === 0 ? tries !== 1 : retried + redispatched > failed.length - retried,
    tries: Math.max(
      tries === null || tries === 1 ? Infinity : tries,
      max(requests.map(({ attempts }) => attempts.length)),
    ),
    failTimeoutMs: failed.length === 0 ? failTimeoutMs : isPassive ? Math.round(median(leftOutMs)) : 0,
  };
}
