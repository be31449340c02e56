import { medianSorted } from 'simple-statistics';

/** The chance that the true median lies outside its confidence interval. */
const ALPHA = 0.05;

/**
 * The median with its distribution-free 95 % interval, between two order statistics that the binomial distribution
 * selects (Conover, Practical Nonparametric Statistics, 3.2). It is robust against outliers.
 *
 * @param values at least one. With fewer than six, the interval is their whole range, and its confidence is below 95 %.
 */
export function medianWithInterval(values: readonly number[]): { value: number; low: number; high: number } {
  const sorted = [...values].sort((a, b) => a - b);
  let outside = 0;
  let chance = 2 ** -sorted.length;
  let cut = 0;
  // `chance` is the probability that exactly `cut` values lie below the true median.
  while (outside + chance <= ALPHA / 2) {
    outside += chance;
    chance *= (sorted.length - cut) / (cut + 1);
    cut += 1;
  }
  const place = Math.max(0, cut - 1);
  const low = sorted[place] ?? Number.NaN;
  const high = sorted[sorted.length - 1 - place] ?? Number.NaN;
  return { value: medianSorted(sorted), low, high };
}
