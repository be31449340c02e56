import { chunk, mean, median, quantile, sampleCorrelation } from 'simple-statistics';
import { groupBy } from '../../../collections.ts';
import { firstWhere } from '../../../traffic/trace/sorted-order.ts';
import type { Visit } from '../fit/visits.ts';

/** The visits of each backend, in order of time. */
export type ByBackend = readonly (readonly Visit[])[];

const MIN_PAIRS = 50;
/** So many visits in a row meet about the same queue and the same spell. */
const NEIGHBOUR_GROUP_SIZE = 30;

export function shareOf<T>(items: readonly T[], holds: (item: T) => boolean | undefined): number {
  return items.filter(holds).length / Math.max(1, items.length);
}

/** Gives how many of the values are below a limit. */
export function counterOfValuesBelow(values: readonly number[]): (limit: number) => number {
  const sorted = Float64Array.from(values).sort();
  return (limit) => firstWhere(0, sorted.length, (i) => (sorted[i] ?? 0) >= limit);
}

/** Gives how many of the visits were open just before a time. */
export function openRequestCounter(visits: readonly Pick<Visit, 'atMs' | 'tookMs'>[]): (ms: number) => number {
  const begun = counterOfValuesBelow(visits.map(({ atMs }) => atMs));
  const ended = counterOfValuesBelow(visits.map(({ atMs, tookMs }) => atMs + tookMs));
  return (ms) => begun(ms) - ended(ms);
}

/** 0 where chance could explain it. */
export function significantCorrelation(pairs: readonly (readonly [number, number])[]): number {
  if (pairs.length < MIN_PAIRS) return 0;
  const found = sampleCorrelation(
    pairs.map(([x]) => x),
    pairs.map(([, y]) => y),
  );
  return Math.abs(found) * Math.sqrt(pairs.length) > 4 ? found : 0;
}

/** Each pair less the means of its group, which takes the group's own effect out of a correlation. */
export function centreWithinGroups<T>(
  items: readonly T[],
  groupOf: (item: T) => unknown,
  pairOf: (item: T) => [number, number],
) {
  return [...groupBy(items, groupOf).values()].flatMap((group) => {
    const pairs = group.map(pairOf);
    const meanX = mean(pairs.map(([x]) => x));
    const meanY = mean(pairs.map(([, y]) => y));
    return pairs.map(([x, y]) => [x - meanX, y - meanY] as const);
  });
}

/** A backend's visits, each with its time over that of its quicker neighbours. A slow spell leaves this cost alone. */
export function withRelativeLatency(visits: readonly Visit[]) {
  return chunk([...visits], NEIGHBOUR_GROUP_SIZE).flatMap((group) => {
    const quickMs = quantile(
      group.map(({ tookMs }) => tookMs),
      0.25,
    );
    // Logs round to a ms.
    return group.map((visit) => ({ visit, cost: (1 + visit.tookMs) / (1 + quickMs) }));
  });
}

export function medianMs(visits: readonly Visit[]): number {
  return visits.length === 0 ? 0 : median(visits.map(({ tookMs }) => tookMs));
}
