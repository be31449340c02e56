import { min } from 'simple-statistics';
import type { ProxiedRequest } from '../log/proxied-request.ts';

/** Weights must hold in each of this many parts of the log, which rules out shares that merely follow the load. */
const PARTS = 4;
const MAX_SMALLEST_WEIGHT = 5;

/**
 * Infers the integer weights under which round robin gives the backends their logged shares; undefined if none fit.
 *
 * @param requests - The requests that arrived while all backends were in rotation.
 */
export function inferWeights(
  backends: readonly string[],
  requests: readonly ProxiedRequest[],
): readonly number[] | undefined {
  const countsIn = (part: readonly ProxiedRequest[]) => {
    const counts = new Map<string | undefined, number>();
    for (const {
      attempts: [first],
    } of part)
      counts.set(first?.backend, (counts.get(first?.backend) ?? 0) + 1);
    return backends.map((backend) => counts.get(backend) ?? 0);
  };
  const size = Math.floor(requests.length / PARTS);
  const parts = Array.from({ length: PARTS }, (_, i) => countsIn(requests.slice(i * size, (i + 1) * size)));
  const counts = countsIn(requests);
  for (let least = 1; least <= MAX_SMALLEST_WEIGHT && min(counts) > 0; least++) {
    const weights = counts.map((count) => Math.round((least * count) / min(counts)));
    const total = weights.reduce((sum, weight) => sum + weight);
    const fits = (count: number, i: number) => Math.abs(count - (size * (weights[i] ?? 0)) / total) <= 3 + count / 100;
    if (parts.every((part) => part.every(fits))) return weights;
  }
  return undefined;
}
