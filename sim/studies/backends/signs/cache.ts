import { median } from 'simple-statistics';
import type { Sign } from '../../../record/schema.ts';
import { type ByBackend, openRequestCounter, shareOf, withRelativeLatency } from './measures.ts';

const MIN_FACTOR = 1.5;

/**
 * Detects per-backend caches: is a URL faster on a backend that has just served it? Each URL is compared with itself,
 * since popular URLs may simply be cheap. A URL's first request is ignored, since it also misses a shared cache, where
 * hashing would not help.
 */
export function findSignsOfCache(backends: ByBackend): readonly Sign[] {
  const uses = backends.flatMap((visits) => {
    const open = openRequestCounter(visits);
    const usualOpen = median(visits.map(({ atMs }) => open(atMs)));
    const lastUse = new Map<string, number>();
    return withRelativeLatency(visits).map(({ visit: { atMs, request }, cost }, i) => {
      // `since` counts the backend's requests since it last served this URL, or since the start of the log.
      const last = lastUse.get(request.target);
      lastUse.set(request.target, i);
      const isCalm = open(atMs) <= usualOpen;
      return { url: request.target, atMs, cost, isCalm, isRepeat: last !== undefined, since: i - (last ?? 0) };
    });
  });
  uses.sort((a, b) => a.atMs - b.atMs);
  const pairs = [...Map.groupBy(uses, ({ url }) => url).values()].flatMap(([, ...later]) => {
    const calm = later.filter(({ isCalm }) => isCalm).sort((a, b) => a.since - b.since);
    const warm = calm.find(({ isRepeat }) => isRepeat);
    const cold = calm.at(-1);
    if (warm === undefined || cold === undefined || cold.since < 3 * warm.since) return [];
    return { ratio: cold.cost / warm.cost, warm: warm.since, cold: cold.since };
  });
  // A small cache shows only in the most recently served URLs, and a large one only in the least recently served.
  const thirds = [pairs.toSorted((a, b) => a.warm - b.warm), pairs.toSorted((a, b) => b.cold - a.cold)];
  const samples = [pairs, ...thirds.map((sorted) => sorted.slice(0, sorted.length / 3))];
  const factor = Math.max(...samples.map((sample) => significantMedianRatio(sample.map(({ ratio }) => ratio))));
  return factor >= MIN_FACTOR ? [{ kind: 'cache', factor }] : [];
}

/** The median ratio, if a sign test puts it four standard errors above 1; otherwise 1. */
function significantMedianRatio(ratios: number[]): number {
  return (2 * shareOf(ratios, (ratio) => ratio > 1) - 1) * Math.sqrt(ratios.length) > 4 ? median(ratios) : 1;
}
