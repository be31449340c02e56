/**
 * How evenly a load is spread over nodes of given weights. All measures are of load per weight, each node counted by
 * its weight.
 */
export interface Evenness {
  /** Greatest load per weight over the mean: 1 when even. */
  readonly peakToMean: number;
  /** Coefficient of variation: 0 when even. */
  readonly cov: number;
  /** Jain's index (Jain, Chiu, Hawe 1984): 1 when even, 1/n if one of n nodes has all load. */
  readonly jain: number;
  /** Gini coefficient: 0 when even, towards 1 if one node has all load. */
  readonly gini: number;
}

type WeightedLoads = readonly { readonly load: number; readonly weight: number }[];

/** The sum of the weights, and the load per weight. Undefined if there is no load, or no node of positive weight. */
function totalsOf(loads: WeightedLoads): { weight: number; mean: number } | undefined {
  let load = 0;
  let weight = 0;
  for (const node of loads) {
    load += node.load;
    weight += node.weight;
  }
  return load > 0 && weight > 0 ? { weight, mean: load / weight } : undefined;
}

/** The greatest load per weight over the mean. Unlike the other measures, it needs no sorting. */
export function weightedPeakToMean(loads: WeightedLoads): number | null {
  const totals = totalsOf(loads);
  if (totals === undefined) return null;
  let peak = 0;
  for (const { load, weight } of loads) if (weight > 0) peak = Math.max(peak, load / weight);
  return peak / totals.mean;
}

/** Measures how evenly load is spread. Returns null if there is no load, or no node of positive weight. */
export function evenness(loads: WeightedLoads): Evenness | null {
  const totals = totalsOf(loads);
  const peakToMean = weightedPeakToMean(loads);
  if (totals === undefined || peakToMean === null) return null;
  const { weight, mean } = totals;
  const sorted = loads
    .filter((node) => node.weight > 0)
    .map((node) => ({ relative: node.load / node.weight / mean, weight: node.weight / weight }))
    .sort((a, b) => a.relative - b.relative || a.weight - b.weight);
  let squares = 0;
  let lorenz = 0;
  let below = 0;
  for (const node of sorted) {
    squares += node.weight * node.relative * node.relative;
    const share = node.weight * node.relative;
    lorenz += node.weight * (below + below + share);
    below += share;
  }
  return {
    peakToMean,
    cov: Math.sqrt(Math.max(0, squares - 1)),
    jain: 1 / squares,
    gini: Math.max(0, 1 - lorenz),
  };
}
