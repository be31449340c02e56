import { byName } from '../../../base/names.ts';
import type { Attempt, ProxiedRequest } from '../log/proxied-request.ts';

/** One attempt of a request, as its backend saw it. */
export interface Visit extends Attempt {
  readonly atMs: number;
  readonly request: ProxiedRequest;
  /** True if the proxy tried another backend afterwards. */
  readonly isRetried: boolean;
}

export function isAnswered({ outcome }: Attempt): boolean {
  return outcome === 'answered';
}

/** Groups the attempts by backend, in order of time. Backends are in natural sort order: b2 before b10. */
export function visitsByBackend(requests: readonly ProxiedRequest[]): readonly [string, readonly Visit[]][] {
  const visits: Visit[] = [];
  for (const request of requests) {
    const { attempts, waitMs = 0 } = request;
    let atMs = request.atMs + waitMs;
    for (const [i, { backend, tookMs, status, outcome }] of attempts.entries()) {
      visits.push({ backend, tookMs, status, outcome, atMs, request, isRetried: i < attempts.length - 1 });
      atMs += tookMs;
    }
  }
  visits.sort((a, b) => a.atMs - b.atMs);
  const padded = (name: string) => name.replace(/\d+/g, (digits) => digits.padStart(10, '0'));
  return [...Map.groupBy(visits, ({ backend }) => backend)].sort(([a], [b]) => byName(padded(a), padded(b)));
}
