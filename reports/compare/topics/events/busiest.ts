import { groupBy, sumOf } from '../../../../sim/base/collections.ts';
import { HIGH_UTILISATION } from '../../../../sim/record/schema.ts';

/** Among idle nodes, none is worth naming. */
const MIN_UTILISATION = 0.02;

export interface BusyNode {
  /** By the user's name. */
  readonly node: string;
  /** From 0 to 1. */
  readonly utilisation: number;
}

/** The busiest node, and all others whose queues grow, the busiest first. A node counts with its highest value. */
export function keepBusiest(all: readonly BusyNode[]): BusyNode[] {
  const sorted = all
    .filter(({ utilisation }) => utilisation >= MIN_UTILISATION)
    .sort((a, b) => b.utilisation - a.utilisation);
  return [...groupBy(sorted, ({ node }) => node).values()]
    .flatMap((same) => same.slice(0, 1))
    .filter(({ utilisation }, rank) => rank === 0 || utilisation >= HIGH_UTILISATION);
}

/** The highest mean of a series over `width` of these buckets in a row, or over all of them if they are fewer. */
export function peakOver(series: readonly number[], buckets: readonly number[], width: number): number {
  const values = buckets.map((bucket) => series[bucket] ?? 0);
  const length = Math.min(width, values.length);
  let sum = sumOf(values.slice(0, length), Number);
  let most = sum;
  for (let i = length; i < values.length; i++) {
    sum += (values[i] ?? 0) - (values[i - length] ?? 0);
    most = Math.max(most, sum);
  }
  return length === 0 ? 0 : Number((most / length).toFixed(3));
}
