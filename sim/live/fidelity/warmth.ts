import { sum, sumNthPowerDeviations } from 'simple-statistics';
import { ln } from '../../base/math.ts';
import { type CpuWarmthSpec, costFactorAfterSleep } from '../../simulator/warm-caches.ts';
import type { DurationSample } from './protocol.ts';

const BATCHED = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.45, 0.4, 0.35, 0.3, 0.25, 0.2];
const COOLING_MS = [0.1, 0.25, 0.5, 1, 1.5, 2, 3, 5, 8];

/**
 * How the time of a message depends on the sleep before it: the curve that leaves the least scatter within each kind.
 */
export function warmthOf(messages: readonly DurationSample[]): CpuWarmthSpec {
  const small = messages.filter(({ ms, sizeBytes }) => ms > 0 && sizeBytes === 0);
  const kinds = [...new Set(small.map(({ kind }) => kind))].map((name) => small.filter(({ kind }) => kind === name));
  const scatterOf = (warmth: CpuWarmthSpec) => {
    const cold = ({ ms, sleptMs = 0 }: DurationSample) => ln(ms / costFactorAfterSleep(sleptMs, warmth));
    return sum(kinds.map((samples) => sumNthPowerDeviations(samples.map(cold), 2)));
  };
  return BATCHED.flatMap((batched) => COOLING_MS.map((coolingMs) => ({ batched, coolingMs })))
    .map((warmth) => ({ warmth, scatter: scatterOf(warmth) }))
    .reduce((best, next) => (next.scatter < best.scatter ? next : best)).warmth;
}
