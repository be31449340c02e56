import { median, min, quantile, sum } from 'simple-statistics';
import type { Suspect } from '../../../record/schema.ts';
import type { Visit } from '../fit/visits.ts';
import { type ByBackend, medianMs, openRequestCounter, shareOf, withRelativeLatency } from './measures.ts';

const MIN_VISITS = 5;
/** A long poll takes at least this long, and at least MIN_POLL_COST times as long as the faster requests around it. */
const MIN_POLL_MS = 2_000;
const MIN_POLL_COST = 20;
/** Routes count as very different in cost from this ratio of their latencies. */
const MIN_COST_RATIO = 3;

/**
 * Finds the routes of long polls, whose requests wait for an event without occupying a slot. The busiest route comes
 * first.
 */
export function longPolls(backends: ByBackend) {
  return routesOf(backends, withoutIds)
    .filter(({ cost, visits }) => cost >= MIN_POLL_COST && medianMs(visits) >= MIN_POLL_MS)
    .filter(({ visits }) => !delaysOtherRequests(new Set(visits), backends))
    .sort((a, b) => b.visits.length - a.visits.length);
}

/** Names the most expensive route or URL, if costs differ so much that a hash policy would spread the work unevenly. */
export function costlyRouteSuspects(backends: ByBackend): readonly Suspect[] {
  const all = backends.flat();
  const timeOf = (visits: readonly Visit[]) => sum(visits.map(({ tookMs }) => tookMs));
  const allMs = timeOf(all);
  const routes = [...routesOf(backends, withoutIds), ...routesOf(backends, (path) => path)]
    .filter(({ visits }) => visits.length >= Math.max(30, all.length / 100) || timeOf(visits) >= allMs / 20)
    .sort((a, b) => b.cost - a.cost);
  const [dearest] = routes;
  if (dearest === undefined) return [];
  const factor = dearest.cost / min(routes.map(({ cost }) => cost));
  return factor >= MIN_COST_RATIO ? [{ kind: 'routes', route: dearest.route, factor }] : [];
}

/** Groups requests by route, with each route's median cost. Rare paths are grouped by their folder. */
function routesOf(backends: ByBackend, nameOf: (path: string) => string) {
  const named = Map.groupBy(backends.flatMap(withRelativeLatency), ({ visit }) =>
    nameOf(visit.request.target.replace(/\?.*/, '')),
  );
  const routes = Map.groupBy(named, ([path, { length }]) =>
    length < MIN_VISITS ? path.replace(/[^/]*\/?$/, '*') : path,
  );
  return Array.from(routes, ([route, paths]) => {
    const all = paths.flatMap(([, each]) => each);
    return { route, visits: all.map(({ visit }) => visit), cost: median(all.map(({ cost }) => cost)) };
  }).filter(({ visits }) => visits.length >= MIN_VISITS);
}

export function withoutIds(path: string): string {
  return path.replace(/[^/]+/g, (part) => (/\d/.test(part) && !/^v\d+$|^[\w.]+\.[A-Z]\w+$/.test(part) ? '*' : part));
}

/**
 * Tells heavy requests from long polls: while many heavy requests are open, other requests on most backends are far
 * slower.
 */
function delaysOtherRequests(long: ReadonlySet<Visit>, backends: ByBackend): boolean {
  const isDelayed = (visits: readonly Visit[]) => {
    const open = openRequestCounter(visits.filter((visit) => long.has(visit)));
    const others = visits.filter((visit) => !long.has(visit));
    if (others.length === 0) return false;
    const many = quantile(
      others.map(({ atMs }) => open(atMs)),
      0.97,
    );
    const quickMs = quantile(
      others.map(({ tookMs }) => tookMs),
      0.25,
    );
    return medianMs(others.filter(({ atMs }) => open(atMs) >= many)) > 6 * (1 + quickMs);
  };
  return shareOf(backends, isDelayed) > 0.5;
}
