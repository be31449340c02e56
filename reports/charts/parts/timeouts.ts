import { formatMs } from '../../answer/format.ts';
import type { LegendEntry } from '../chart.ts';
import type { VariantData } from '../data/model.ts';

/** A latency above this share of a time-out counts as having reached it. */
const MIN_SHARE_OF_TIMEOUT = 0.9;

/** The timeouts that an operation's latency reached. Drawing the other timeouts would only stretch the axis. */
export function timeoutsReached(timeouts: VariantData['timeouts'], operation: string, highestMs: number) {
  return timeouts.filter(
    ({ op, ms }) => (op === 'all' || op === operation || operation === 'all') && highestMs >= MIN_SHARE_OF_TIMEOUT * ms,
  );
}

/** The legend entries of the timeouts. Labels beside the timeouts' lines would overlap. */
export function timeoutLegend(timeouts: VariantData['timeouts']): LegendEntry[] {
  const labels = new Set(timeouts.map(({ what, ms }) => `${formatMs(ms)} time-out: ${what}`));
  return [...labels].map((label) => ['dashes', 'muted', label]);
}
