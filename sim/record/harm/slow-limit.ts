import type { RunRecord } from '../schema.ts';

export type WrittenLimits = Pick<RunRecord['scenario'], 'slo' | 'slowAboveMs'>;

/**
 * The latency over which a request counts as harmed: `slowAbove`, or else the most specific objective on the tail of
 * its operation. Undefined if the scenario writes neither.
 */
export function slowLimitMs({ slo, slowAboveMs }: WrittenLimits, load: string, op: string): number | undefined {
  const tails = [`${load}.${op}P99Ms`, `${op}P99Ms`, `${op}P999Ms`, 'allP99Ms', 'worstP99Ms'];
  const [objectiveMs] = tails.flatMap((tail) => slo.find(({ figure }) => figure === tail)?.max ?? []);
  return slowAboveMs ?? objectiveMs;
}

/** Whether a limit is written for any request of these loads. */
export function hasSlowLimit(limits: WrittenLimits, loads: readonly string[]): boolean {
  return ['', ...loads].some((load) => ['get', 'put'].some((op) => slowLimitMs(limits, load, op) !== undefined));
}
