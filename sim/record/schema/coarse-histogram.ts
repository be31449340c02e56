import { z } from 'zod';
import { count } from './fields.ts';

/**
 * The bin boundaries within a decade. They are round, so that requests over a limit such as 45 ms are counted exactly.
 */
const STEPS = [10, 11, 12, 14, 16, 18, 20, 22, 25, 28, 30, 35, 40, 45, 50, 55, 60, 70, 80, 90];
const DECADES = [1, 10, 100, 1_000, 10_000, 100_000, 1_000_000];

/** The inclusive upper end of each bin, from 0.1 ms to 15 min. Changing them would misread stored records. */
const BIN_ENDS_MS = DECADES.flatMap((decade) => STEPS.map((step) => (step * decade) / 100));

export const coarseHistogramSchema = z
  .array(count)
  .describe(
    `the number of its first bin, then the count of each bin from there; empty without values. Bins end at 0.1 ms, and in each decade at ${STEPS.join(', ')}`,
  );

/**
 * A latency histogram small enough to store for each time bucket: the first bin's index, then the counts from there.
 */
export type CoarseHistogram = readonly number[];

export function binOf(latencyMs: number): number {
  let low = 0;
  let high = BIN_ENDS_MS.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (latencyMs > binEndMs(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

function binEndMs(bin: number): number {
  return BIN_ENDS_MS[bin] ?? 0;
}

/** Returns a zero count for each latency bin. */
export function emptyBins(): number[] {
  return BIN_ENDS_MS.map(() => 0);
}

export function packBins(bins: readonly number[]): number[] {
  const first = bins.findIndex(Boolean);
  return first < 0 ? [] : [first, ...bins.slice(first, bins.findLastIndex(Boolean) + 1)];
}

/** Rounds a latency to the nearest bin boundary. */
export function roundToNearestBinEdge(latencyMs: number): number {
  const bin = binOf(latencyMs);
  const isNearerBelow = bin > 0 && latencyMs - binEndMs(bin - 1) < binEndMs(bin) - latencyMs;
  return binEndMs(isNearerBelow ? bin - 1 : bin);
}

/** Counts the latencies above `overMs`, which must be a bin boundary. By default it counts all. */
export function countLatencies(histogram: CoarseHistogram, overMs = 0): number {
  const first = histogram[0] ?? 0;
  return histogram.reduce((sum, values, i) => (i > 0 && binEndMs(first + i - 1) > overMs ? sum + values : sum), 0);
}

/** The sum of a cost over all latencies, each taken at the middle of its bin. */
export function sumOverLatencies([first = 0, ...counts]: CoarseHistogram, cost: (latencyMs: number) => number): number {
  return counts.reduce((sum, values, i) => sum + values * cost((binEndMs(first + i - 1) + binEndMs(first + i)) / 2), 0);
}

function sumBins(histograms: readonly CoarseHistogram[]): number[] {
  const bins = emptyBins();
  for (const [first = 0, ...counts] of histograms)
    for (const [i, values] of counts.entries()) bins[first + i] = (bins[first + i] ?? 0) + values;
  return bins;
}

export function mergeHistograms(histograms: readonly CoarseHistogram[]): CoarseHistogram {
  return packBins(sumBins(histograms));
}

/** A quantile of several histograms together, interpolated within its bin; null if they are empty. */
export function coarseQuantileMs(histograms: readonly CoarseHistogram[], quantile: number): number | null {
  const bins = sumBins(histograms);
  let rank = quantile * bins.reduce((sum, values) => sum + values, 0);
  for (const [bin, values] of bins.entries()) {
    if (values > 0 && rank <= values) return binEndMs(bin - 1) + ((binEndMs(bin) - binEndMs(bin - 1)) * rank) / values;
    rank -= values;
  }
  return null;
}
