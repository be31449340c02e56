import { mean } from 'simple-statistics';

/** A segment of the series needs at least this many values to get a mean of its own. */
const MIN_LENGTH = 8;
/** The squared z-score from which a segment differs from the rest. It is high because all segments are tested. */
const MIN_SCORE = 40;

/**
 * Finds the positions at which the mean of a series changes, ascending. It cuts out the segment that differs most from
 * the rest, and recurses into each part: circular binary segmentation (Olshen and others, 2004).
 */
export function changePoints(values: readonly number[]): readonly number[] {
  if (values.length < 2 * MIN_LENGTH) return [];
  const sums = [0];
  for (const [i, value] of values.entries()) sums.push((sums[i] ?? 0) + value);
  const sumOf = (from: number, until: number) => (sums[until] ?? 0) - (sums[from] ?? 0);
  // The noise is estimated from differences between neighbouring values, which shifts of the mean hardly affect.
  const steps = values.slice(1).map((value, i) => value - (values[i] ?? 0));
  const variance = Math.max(1e-4, mean(steps.map((step) => step * step)) / 2);

  const within = (start: number, end: number): readonly number[] => {
    const all = end - start;
    let best = { score: 0, from: start, until: end };
    const tryStretch = (from: number, until: number) => {
      const length = until - from;
      if (from < start || until > end || length < MIN_LENGTH || all - length < MIN_LENGTH) return;
      const excess = sumOf(from, until) - (sumOf(start, end) * length) / all;
      const score = (excess * excess * all) / (length * (all - length) * variance);
      if (score > best.score) best = { score, from, until };
    };
    for (let length = MIN_LENGTH; length < all; length = Math.ceil(1.3 * length))
      for (let from = start; from + length <= end; from += Math.ceil(length / 8)) tryStretch(from, from + length);
    for (let from = start; from < end; from++) tryStretch(from, best.until);
    for (let until = start; until <= end; until++) tryStretch(best.from, until);
    if (best.score < MIN_SCORE) return [];
    const from = best.from - start < MIN_LENGTH / 2 ? start : best.from;
    const until = end - best.until < MIN_LENGTH / 2 ? end : best.until;
    return [...within(start, from), from, ...within(from, until), until, ...within(until, end)];
  };
  return [...new Set(within(0, values.length))].filter((at) => at > 0 && at < values.length);
}
