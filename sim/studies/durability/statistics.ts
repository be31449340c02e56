import { gammaln, sumSimple } from 'simple-statistics';
import { exp, ln, log1p } from '../../base/math.ts';
import type { RandomStream } from '../../host.ts';

const TAIL = 0.025;
const BISECTION_STEPS = 50;
export const Z_95 = 1.96;
/**
 * The exact Poisson interval takes time in proportion to the count. Above this count, Wilson and Hilferty's
 * approximation agrees with it to four digits.
 */
const MAX_EXACT_COUNT = 100;

/** The 95 % interval of a Poisson mean, given one count (Garwood's interval). */
export function poissonInterval(count: number): { readonly low: number; readonly high: number } {
  if (count > MAX_EXACT_COUNT) return { low: gammaQuantile(count, -Z_95), high: gammaQuantile(count + 1, Z_95) };
  return { low: count === 0 ? 0 : poissonMeanAt(count - 1, 1 - TAIL), high: poissonMeanAt(count, TAIL) };
}

function gammaQuantile(shape: number, z: number): number {
  const root = 1 - 1 / (9 * shape) + z / (3 * Math.sqrt(shape));
  return shape * root * root * root;
}

/** Finds by bisection the Poisson mean at which a count of at most `count` has this chance. */
function poissonMeanAt(count: number, chance: number): number {
  const logFactorials = Array.from({ length: count + 1 }, (_, k) => gammaln(k + 1));
  let low = 0;
  let high = 2 * count + 10;
  for (let step = 0; step < BISECTION_STEPS; step++) {
    const mean = (low + high) / 2;
    const atMost = sumSimple(logFactorials.map((logFactorial, k) => exp(k * ln(mean) - mean - logFactorial)));
    if (atMost > chance) low = mean;
    else high = mean;
  }
  return low;
}

/** Draws an item in proportion to its weight. */
export function weightedDraw<T>(items: readonly T[], weightOf: (item: T) => number, random: RandomStream): T {
  let left = random.next() * items.reduce((sum, item) => sum + weightOf(item), 0);
  for (const item of items) {
    left -= weightOf(item);
    if (left < 0) return item;
  }
  throw new RangeError('no item has a weight above 0');
}

/** The chance of exactly `k` successes in `n` trials. */
export function binomialChance(k: number, n: number, chance: number): number {
  if (k > n) return 0;
  if (chance === 1) return k === n ? 1 : 0;
  const ways = gammaln(n + 1) - gammaln(k + 1) - gammaln(n - k + 1);
  return exp(ways + k * ln(chance) + (n - k) * log1p(-chance));
}
