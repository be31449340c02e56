import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import type { Tokens } from '../../../traffic/readers/shared/tokens.ts';
import { attemptOf, CLIENT_LEFT, type ProxyEntry } from './proxied-request.ts';

/**
 * Parses HAProxy's HTTP log format: https://docs.haproxy.org/2.8/configuration.html#8.2.3, and 8.5 for the termination
 * state.
 */
export function parseHaproxyLine({ timeMs, status }: LoggedRequest, tokens: Tokens): ProxyEntry | undefined {
  const [pool, backend = '<NOSRV>'] = tokens.text(3).split('/');
  const [endedBy = '-', phase, cookie] = tokens.text(9);
  const hasBackend = !backend.startsWith('<') && phase !== 'Q';
  if (!hasBackend && phase !== 'Q' && phase !== 'C') return undefined;
  const timers = tokens.text(4);
  const [receiveMs = 0, queueMs = 0, connectMs = 0, answerMs = 0, allMs = 0] = timers.split('/').map(Number);
  const [, , open, , retries = '0'] = tokens.text(10).split('/');
  // The time to connect includes the pauses between retries.
  const waitMs = Math.max(0, queueMs) + (Number(retries) > 0 && answerMs >= 0 ? connectMs : 0);
  const tookMs = Math.max(0, allMs - Math.max(0, receiveMs) - waitMs);
  const hasLeft = 'Cc'.includes(endedBy) && answerMs < 0;
  const isBroken = 'SsD'.includes(endedBy) || status <= 0;
  return {
    proxy: 'HAProxy',
    pool,
    stampMs: timeMs,
    ageMs: -Math.max(0, receiveMs),
    waitMs,
    attempts: hasBackend ? [attemptOf(backend, tookMs, hasLeft ? CLIENT_LEFT : status, isBroken)] : [],
    isRedispatched: retries.startsWith('+'),
    isSticky: cookie === 'V',
    // HAProxy logs the number of requests ahead in the queue, so the first queued request shows only by its waiting
    // time.
    isQueued: phase === 'Q' || tokens.text(11) !== '0/0' || (queueMs > 1 && Number(retries) === 0),
    openAtHeader: timers.includes('+') ? Number(open) - 1 : undefined,
  };
}
