import type { RunRecord } from '../../../sim/record/schema.ts';
import { viewOf } from '../../run/view.ts';

/**
 * Extends a run's availability to the length of the longest run of the same seed; undefined for other figures. If each
 * run used its own length, the slower of two repairs would dilute an equal outage more, and win.
 */
export function availabilityOverLongestRun(
  record: RunRecord,
  figure: string,
  records: readonly RunRecord[],
): number | undefined {
  const { servedMs, availabilityAfter } = viewOf(record).service;
  const own = record.figures[figure]?.value;
  const after = availabilityAfter?.[figure];
  if (servedMs === undefined || own == null || after === undefined) return undefined;
  return Number((after + ((own - after) * servedMs) / longestRunMs(record.seed, records)).toFixed(10));
}

export function longestRunMs(seed: number, records: readonly RunRecord[]): number {
  return Math.max(0, ...records.map((record) => (record.seed === seed && viewOf(record).service.servedMs) || 0));
}
