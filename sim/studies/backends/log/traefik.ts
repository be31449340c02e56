import type { LoggedRequest } from '../../../traffic/readers/logged-request.ts';
import { jsonLine } from '../../../traffic/readers/shared/json-line.ts';
import { attemptOf, type ProxyEntry, SWITCHING_PROTOCOLS } from './proxied-request.ts';

/** The end of a Traefik log line: the request's number, its router, the backend's URL and the duration. */
const TAIL = /" (\d+) "([^"]*)" "(\w+:\/\/[^"]+|-)" (\d+)ms$/;

export function parseTraefikText(request: LoggedRequest, line: string): ProxyEntry | undefined {
  const [, serial, router, url = '', ms] = (line.endsWith('ms') && TAIL.exec(line)) || [];
  const entry = serial === undefined ? undefined : traefikEntry(request, router, url, Number(ms));
  return entry && { ...entry, serial: Number(serial) };
}

export function parseTraefikJson(request: LoggedRequest, line: string): ProxyEntry | undefined {
  const fields = jsonLine(line);
  const text = (...names: string[]) => names.map((name) => fields[name]).find((value) => typeof value === 'string');
  const entry = traefikEntry(request, text('ServiceName'), text('ServiceAddr', 'ServiceURL') ?? '-', request.tookMs);
  return entry && { ...entry, isRedispatched: Number(fields['RetryAttempts']) > 0 };
}

/** Traefik's time stamp is the start of the request, and it logs no status for a connection upgraded to a WebSocket. */
function traefikEntry({ timeMs, status }: LoggedRequest, pool: string | undefined, url: string, tookMs: number) {
  if ((url === '-' && status !== 503) || tookMs < 0) return undefined;
  // A backend's name is its address, without a password or a query.
  const backend = url.replace(/^(?:\w+:\/\/)?(?:[^/?#]*@)?|\/?(?:[?#].*)?$/g, '');
  const attempts = url === '-' ? [] : [attemptOf(backend, tookMs, status > 0 ? status : SWITCHING_PROTOCOLS)];
  return { proxy: 'Traefik', pool, stampMs: timeMs, ageMs: 0, attempts } satisfies ProxyEntry;
}
