import { median, mode } from 'simple-statistics';
import { isAnswered, type Visit } from '../fit/visits.ts';
import { type ByBackend, medianMs } from './measures.ts';
import { withoutIds } from './routes.ts';

/** How a kind of request is usually answered. */
export interface UsualAnswer {
  readonly status: number;
  readonly bytes: number;
  readonly tookMs: number;
}

/**
 * A route with fewer requests is grouped with its top-level folder, and a folder with fewer is grouped with all the
 * rest.
 */
const MIN_REQUESTS_PER_KIND = 20;
const MIN_ANSWERS_PER_BACKEND = 3;
const MAX_BODY_SHARE = 0.5;
/** These statuses depend on the client's cache or range request, so they say nothing about the backend. */
const CLIENT_DEPENDENT_STATUSES = [206, 304];

/**
 * Returns a look-up of the typical answer to requests of the same kind; undefined if only one backend serves that kind.
 */
export function usualAnswers(backends: ByBackend): (visit: Visit) => UsualAnswer | undefined {
  const answers = backends
    .flat()
    .filter((visit) => isAnswered(visit) && !CLIENT_DEPENDENT_STATUSES.includes(visit.status));
  const usual = new Map<Visit, UsualAnswer | undefined>();
  for (const kind of groupByRequestKind(answers)) {
    const slowestFirst = [...Map.groupBy(kind, ({ backend }) => backend).values()]
      .filter(({ length }) => length >= MIN_ANSWERS_PER_BACKEND)
      .map(typicalAnswer)
      .sort((a, b) => b.tookMs - a.tookMs);
    // The reference is one of the slower backends, since the faulty ones, which answer instantly, may be the majority.
    const model = slowestFirst.length < 2 ? undefined : slowestFirst[Math.floor((slowestFirst.length - 1) / 3)];
    for (const visit of kind) usual.set(visit, model);
  }
  return (visit) => usual.get(visit);
}

export function typicalAnswer(visits: readonly Visit[]): UsualAnswer {
  return {
    status: mode(visits.map(({ status }) => status)),
    bytes: median(visits.map(({ request }) => request.sentBytes)),
    tookMs: medianMs(visits),
  };
}

/**
 * Whether an answer has an unusual status or a far smaller body. A 200 in place of a redirect or an error is not
 * unusual.
 */
export function isUnusualAnswer({ status, request: { sentBytes } }: Visit, usual: UsualAnswer | undefined): boolean {
  if (usual === undefined) return false;
  if (status !== usual.status) return status !== 200 || usual.status < 300;
  return sentBytes >= 0 && sentBytes < MAX_BODY_SHARE * usual.bytes;
}

function groupByRequestKind(visits: readonly Visit[]): (readonly Visit[])[] {
  const kinds: (readonly Visit[])[] = [];
  let rest = visits;
  for (const nameOf of [withoutIds, (path: string) => path.split('/', 2).join(), () => '']) {
    const groups = [...Map.groupBy(rest, ({ request }) => nameOf(request.target.replace(/\?.*/, ''))).values()];
    kinds.push(...groups.filter(({ length }) => length >= MIN_REQUESTS_PER_KIND));
    rest = groups.filter(({ length }) => length < MIN_REQUESTS_PER_KIND).flat();
  }
  return kinds;
}
