import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import { jsonLine } from '../../../traffic/readers/shared/json-line.ts';
import { attemptOf, type Passage, SWITCHING_PROTOCOLS } from './proxied-request.ts';

/** The request's number, its router, the backend's URL and the duration. */
const TAIL = /" (\d+) "([^"]*)" "(\w+:\/\/[^"]+|-)" (\d+)ms$/;

export function traefikText(request: LoggedRequest, line: string): Passage | undefined {
  const [, serial, router, url = '', ms] = (line.endsWith('ms') && TAIL.exec(line)) || [];
  const passage = serial === undefined ? undefined : passageOf(request, router, url, Number(ms));
  return passage && { ...passage, serial: Number(serial) };
}

export function traefikJson(request: LoggedRequest, line: string): Passage | undefined {
  const fields = jsonLine(line);
  const text = (...names: string[]) => names.map((name) => fields[name]).find((value) => typeof value === 'string');
  const passage = passageOf(request, text('ServiceName'), text('ServiceAddr', 'ServiceURL') ?? '-', request.tookMs);
  return passage && { ...passage, isRedispatched: Number(fields['RetryAttempts']) > 0 };
}

/** Traefik stamps a request's start, and logs no status for a connection that it upgraded. */
function passageOf({ timeMs, status }: LoggedRequest, pool: string | undefined, url: string, tookMs: number) {
  if ((url === '-' && status !== 503) || tookMs < 0) return undefined;
  const backend = url.replace(/^\w+:\/\/|\/$/g, '');
  const attempts = url === '-' ? [] : [attemptOf(backend, tookMs, status > 0 ? status : SWITCHING_PROTOCOLS)];
  return { proxy: 'Traefik', pool, stampMs: timeMs, ageMs: 0, attempts } satisfies Passage;
}
