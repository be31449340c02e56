import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../base/units.ts';

/** Estimates the time left of work that advances at a steady rate, from the share of it that is done. */
export function describeTimeLeft(tookMs: number, share: number): string {
  return `about ${formatRoughly((tookMs * (1 - share)) / share)} left`;
}

function formatRoughly(ms: number): string {
  if (ms < 100 * SECOND_MS) return `${Math.max(1, Math.round(ms / SECOND_MS))} s`;
  return ms < 100 * MINUTE_MS ? `${Math.round(ms / MINUTE_MS)} min` : `${Math.round(ms / HOUR_MS)} h`;
}
