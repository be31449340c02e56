import type { Cpu } from './cpu.ts';
import type { WarmCpuFactor } from './queueing/sampler.ts';
import type { CpuSpec } from './spec.ts';

export type CpuWarmthSpec = Pick<CpuSpec, 'batched' | 'coolingMs'>;

/**
 * The factor on the time per message after a sleep. While a process sleeps, others displace its code and data from the
 * processor's caches (the reload transient: Thiébaut and Stone, Footprints in the Cache, 1987). The shape of the curve
 * is empirical.
 */
export function costFactorAfterSleep(sleptMs: number, { batched = 1, coolingMs = 0 }: CpuWarmthSpec): number {
  return sleptMs === 0 ? batched : 1 - ((1 - batched) * coolingMs) / (coolingMs + sleptMs);
}

/** The factor for the next message of a process; undefined if all messages cost the same. */
export function trackCpuWarmth(cpu: Cpu, warmth: CpuWarmthSpec): WarmCpuFactor | undefined {
  if (warmth.batched === undefined) return undefined;
  let sleptMs = Number.POSITIVE_INFINITY;
  return () => {
    if (cpu.isBusy) return costFactorAfterSleep(0, warmth);
    // A handler's first send belongs to the same wake-up as the message that it handles.
    sleptMs = cpu.idleMs || sleptMs;
    return costFactorAfterSleep(sleptMs, warmth);
  };
}
