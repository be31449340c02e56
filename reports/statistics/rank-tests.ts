import { errorFunction } from 'simple-statistics';

/** Up to this many differences the distribution is computed exactly; beyond it the normal approximation is as good. */
const MAX_EXACT_SAMPLES = 100;

/**
 * Wilcoxon's signed-rank test (Biometrics Bulletin 1, 1945) for a positive shift. Differences of 0 are left out. Ties
 * share their mean rank, and the distribution is computed for exactly these ranks.
 *
 * @param differences paired differences, in any unit
 * @returns the one-sided p-value; 1 if all differences are 0
 */
export function oneSidedSignedRankTest(differences: readonly number[]): number {
  const moved = differences.filter((difference) => difference !== 0);
  if (moved.length === 0) return 1;
  const ranks = doubledRanks(moved.map(Math.abs));
  const up = ranks.reduce((sum, rank, i) => ((moved[i] ?? 0) > 0 ? sum + rank : sum), 0);
  return moved.length <= MAX_EXACT_SAMPLES ? exactTail(ranks, up) : approximateTail(ranks, up);
}

/** The two-sided p-value of Wilcoxon's signed-rank test. */
export function signedRankTest(differences: readonly number[]): number {
  const up = oneSidedSignedRankTest(differences);
  const down = oneSidedSignedRankTest(differences.map((difference) => -difference));
  return Math.min(1, 2 * Math.min(up, down));
}

/** Ranks values from 1, the smallest first. Ties share their mean rank, and all ranks are doubled to stay integers. */
export function doubledRanks(values: readonly number[]): readonly number[] {
  const sorted = [...values.entries()].sort(([, a], [, b]) => a - b);
  const ranks = new Array<number>(values.length);
  for (let first = 0; first < sorted.length;) {
    let end = first + 1;
    while (end < sorted.length && sorted[end]?.[1] === sorted[first]?.[1]) end++;
    // The tied ranks first + 1 … end share their mean, (first + 1 + end) / 2.
    for (const [index] of sorted.slice(first, end)) ranks[index] = first + 1 + end;
    first = end;
  }
  return ranks;
}

/** Share of all 2ⁿ choices of signs whose positive ranks sum to at least `sum`. */
function exactTail(ranks: readonly number[], sum: number): number {
  const total = ranks.reduce((a, b) => a + b, 0);
  // Track probabilities, because a count of up to 2¹⁰⁰ sign choices does not fit into an integer.
  const shares = new Float64Array(total + 1);
  shares[0] = 1;
  let reached = 0;
  for (const rank of ranks) {
    reached += rank;
    for (let at = reached; at >= 0; at--) shares[at] = ((shares[at] ?? 0) + (shares[at - rank] ?? 0)) / 2;
  }
  let tail = 0;
  for (let at = total; at >= sum; at--) tail += shares[at] ?? 0;
  return tail;
}

function approximateTail(ranks: readonly number[], sum: number): number {
  const mean = ranks.reduce((a, b) => a + b, 0) / 2;
  const deviation = Math.sqrt(ranks.reduce((a, rank) => a + rank * rank, 0)) / 2;
  // Continuity correction: sums of doubled ranks move in steps of 2, so half a step is 1.
  return normalTail((sum - 1 - mean) / deviation);
}

/**
 * The two-sided p-value of the Mann–Whitney test (Annals of Mathematical Statistics 18, 1947), by the normal
 * approximation with corrections for continuity and ties. Accurate from about eight values on each side.
 *
 * @returns 1 where a side is empty or all values are equal
 */
export function mannWhitneyTest(first: readonly number[], second: readonly number[]): number {
  const n = first.length;
  const m = second.length;
  if (n === 0 || m === 0) return 1;
  const ranks = doubledRanks([...first, ...second]).map((rank) => rank / 2);
  const mean = (n + m + 1) / 2;
  const spread = ranks.reduce((sum, rank) => sum + (rank - mean) * (rank - mean), 0);
  if (spread === 0) return 1;
  const sum = ranks.slice(0, n).reduce((a, b) => a + b, 0);
  const deviation = Math.sqrt((n * m * spread) / ((n + m) * (n + m - 1)));
  const distance = Math.max(0, Math.abs(sum - n * mean) - 0.5);
  return Math.min(1, 2 * normalTail(distance / deviation));
}

/** Chance that a standard normal value is above `z`, to seven decimals. */
export function normalTail(z: number): number {
  return Math.max(0, (1 - errorFunction(z / Math.SQRT2)) / 2);
}
