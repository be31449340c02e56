import { errorFunction } from 'simple-statistics';
import { cbrt, exp, ln } from '../../base/math.ts';

/** Steps of the numerical integration, enough for an error below 0.5 %. */
const INTEGRATION_STEPS = 240;

/**
 * Expected peak-to-mean of the load per weight when each of `requests` goes to a random node in proportion to its
 * weight: the result of random load balancing. Null without requests or nodes.
 *
 * The nodes' counts are taken as independent Poisson variables of the same means. Their fixed sum has only a
 * second-order effect on the maximum: in the normal limit, a multinomial count is a Poisson count minus a common excess
 * with mean 0. Accurate to 2 % from about 2 requests per node.
 */
export function randomPeakToMean(requests: number, weights: readonly number[]): number | null {
  const groups = new Map<number, number>();
  let totalWeight = 0;
  for (const weight of weights) {
    if (!(weight > 0)) continue;
    groups.set(weight, (groups.get(weight) ?? 0) + 1);
    totalWeight += weight;
  }
  if (!(requests > 0) || totalWeight === 0) return null;
  const mean = requests / totalWeight;
  const only = groups.size === 1 ? [...groups.keys()][0] : undefined;
  return only === undefined
    ? peakWithUnequalWeights(mean, [...groups])
    : peakWithEqualWeights(mean * only, groups.get(only) ?? 1);
}

/**
 * The expected peak-to-mean for equal weights: the sum of P(maximum > n) over all n, taken in strides if the mean is
 * large.
 */
function peakWithEqualWeights(mean: number, nodes: number): number {
  const stride = Math.max(1, Math.floor(Math.sqrt(mean) / 16));
  const least = Math.max(0, Math.floor(mean - 6 * Math.sqrt(mean)));
  let greatest = least;
  for (let count = least; ; count += stride) {
    const tail = 1 - exp(nodes * ln(poissonAtMost(count + (stride - 1) / 2, mean)));
    greatest += tail * stride;
    if (tail < 1e-6) return greatest / mean;
  }
}

/**
 * The expected peak-to-mean for unequal weights. It integrates over load per weight, because one request is a step of a
 * different size for each weight.
 */
function peakWithUnequalWeights(mean: number, groups: readonly (readonly [weight: number, nodes: number])[]): number {
  const lightest = Math.min(...groups.map(([weight]) => weight));
  const deviation = Math.sqrt(mean / lightest);
  const least = Math.max(0, mean - 6 * deviation);
  const step = (mean + 9 * deviation + 9 / lightest - least) / INTEGRATION_STEPS;
  let greatest = least;
  for (let i = 0; i < INTEGRATION_STEPS; i++) {
    const relative = least + (i + 0.5) * step;
    let logAtMost = 0;
    for (const [weight, nodes] of groups) {
      logAtMost += nodes * ln(poissonAtMost(Math.floor(relative * weight), mean * weight));
    }
    greatest += (1 - exp(logAtMost)) * step;
  }
  return greatest / mean;
}

/**
 * P(X ≤ count) of a Poisson variable. Below a mean of 8 the terms are summed. From 8 on it uses the cube-root
 * approximation of the chi-square tail by Wilson and Hilferty (1931).
 */
function poissonAtMost(count: number, mean: number): number {
  if (mean < 8) {
    let term = exp(-mean);
    let sum = term;
    for (let k = 1; k <= count; k++) {
      term *= mean / k;
      sum += term;
    }
    return Math.min(1, sum);
  }
  const nth = 1 / (9 * (count + 1));
  const deviations = (cbrt(mean / (count + 1)) - (1 - nth)) / Math.sqrt(nth);
  return (1 - errorFunction(deviations / Math.SQRT2)) / 2;
}
