import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import type { Tokens } from '../../../traffic/readers/shared/tokens.ts';
import { attemptOf, CLIENT_LEFT, type ProxyEntry } from './proxied-request.ts';

const CLIENT_CLOSED = 460;

/**
 * Parses an AWS ALB log line. It begins with the time of the answer, and has the request's time near its end. A failed
 * attempt has no duration.
 */
export function parseAlbLine(
  { timeMs, status, tookMs: totalMs }: LoggedRequest,
  tokens: Tokens,
): ProxyEntry | undefined {
  const backend = tokens.text(4);
  if (backend === '-' && status !== 503) return undefined;
  const ageMs = timeMs - Date.parse(tokens.text(21)) || Math.max(0, totalMs);
  const targetMs = Number(tokens.text(6)) * 1_000;
  const tookMs = targetMs >= 0 && !tokens.text(0).startsWith('ws') ? targetMs : Math.max(0, ageMs);
  const attempts = backend === '-' ? [] : [attemptOf(backend, tookMs, status === CLIENT_CLOSED ? CLIENT_LEFT : status)];
  return { proxy: 'ALB', pool: /targetgroup\/([^/]+)/.exec(tokens.text(16))?.[1], stampMs: timeMs, ageMs, attempts };
}
