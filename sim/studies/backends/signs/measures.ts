import { chunk, mean, median, quantile, sampleCorrelation } from 'simple-statistics';
import { firstWhere } from '../../../traffic/trace/sorted-order.ts';
import type { Visit } from '../fit/visits.ts';

/** The requests that reached each backend, in order of time. */
export type ByBackend = readonly (readonly Visit[])[];

const MIN_PAIRS = 50;
/** This many consecutive requests on a backend see about the same queue length and the same speed. */
const NEIGHBOUR_GROUP_SIZE = 30;

export function shareOf<T>(items: readonly T[], holds: (item: T) => boolean | undefined): number {
  return items.filter(holds).length / Math.max(1, items.length);
}

/** Returns a function that counts how many of the values are below a limit. */
export function counterOfValuesBelow(values: readonly number[]): (limit: number) => number {
  const sorted = Float64Array.from(values).sort();
  return (limit) => firstWhere(0, sorted.length, (i) => (sorted[i] ?? 0) >= limit);
}

/** Returns a function that counts how many of the requests were open just before a given time. */
export function openRequestCounter(visits: readonly Pick<Visit, 'atMs' | 'tookMs'>[]): (ms: number) => number {
  const begun = counterOfValuesBelow(visits.map(({ atMs }) => atMs));
  const ended = counterOfValuesBelow(visits.map(({ atMs, tookMs }) => atMs + tookMs));
  return (ms) => begun(ms) - ended(ms);
}

/** The correlation of the pairs, or 0 if it is not statistically significant. */
export function significantCorrelation(pairs: readonly (readonly [number, number])[]): number {
  if (pairs.length < MIN_PAIRS) return 0;
  const found = sampleCorrelation(
    pairs.map(([x]) => x),
    pairs.map(([, y]) => y),
  );
  return Math.abs(found) * Math.sqrt(pairs.length) > 4 ? found : 0;
}

/** Subtracts each group's means from its pairs, which removes the differences between groups from a correlation. */
export function centreWithinGroups<T>(
  items: readonly T[],
  groupOf: (item: T) => unknown,
  pairOf: (item: T) => [number, number],
) {
  return [...Map.groupBy(items, groupOf).values()].flatMap((group) => {
    const pairs = group.map(pairOf);
    const meanX = mean(pairs.map(([x]) => x));
    const meanY = mean(pairs.map(([, y]) => y));
    return pairs.map(([x, y]) => [x - meanX, y - meanY] as const);
  });
}

/**
 * Gives each request a cost: its latency relative to the faster requests around it. A slow period does not change that
 * cost.
 */
export function withRelativeLatency(visits: readonly Visit[]) {
  return chunk([...visits], NEIGHBOUR_GROUP_SIZE).flatMap((group) => {
    const quickMs = quantile(
      group.map(({ tookMs }) => tookMs),
      0.25,
    );
    // Adding 1 ms avoids a division by 0, since logs round to whole milliseconds.
    return group.map((visit) => ({ visit, cost: (1 + visit.tookMs) / (1 + quickMs) }));
  });
}

export function medianMs(visits: readonly Visit[]): number {
  return visits.length === 0 ? 0 : median(visits.map(({ tookMs }) => tookMs));
}
