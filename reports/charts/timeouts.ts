import { formatMs } from '../compare/format.ts';
import type { LegendEntry } from './chart.ts';
import type { VariantData } from './model.ts';

/** Share of a time-out from which on latencies are taken to have met it: answers that came in time make them a little less. */
const REACHED = 0.9;

/** Time-outs that concern an operation and at which its latencies arrived: others would only stretch the axis. */
export function timeoutsReached(
  timeouts: VariantData['timeouts'],
  operation: string,
  highestMs: number,
): VariantData['timeouts'] {
  return timeouts.filter(
    ({ op, ms }) => (op === 'all' || op === operation || operation === 'all') && highestMs >= REACHED * ms,
  );
}

/** Time-outs are named in the legend: beside their lines the labels would overlap. */
export function timeoutLegend(timeouts: VariantData['timeouts']): LegendEntry[] {
  const labels = new Set(timeouts.map(({ what, ms }) => `${formatMs(ms)} time-out: ${what}`));
  return [...labels].map((label) => ['dashes', 'muted', label]);
}
