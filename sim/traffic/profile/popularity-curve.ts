import { expm1, ln } from '../../base/math.ts';
import { firstWhere } from '../trace/sorted-order.ts';
import type { PopularityCurve } from './schema.ts';

/** The curve keeps every rank up to this rank. Beyond it, each kept rank is `RANK_SPACING` times the previous. */
const DENSE_RANKS = 8;
const RANK_SPACING = 1.25;
/** The last rank with each of these counts is kept, so that the share of keys with one request is exact. */
const COLDEST_COUNTS = [4, 3, 2, 1];

/** Fits the curve to counts per key, sorted from hottest to coldest. */
export function fitCurve(counts: ArrayLike<number>): PopularityCurve {
  const kept = new Set<number>();
  for (let rank = 1; rank <= counts.length; rank = rank < DENSE_RANKS ? rank + 1 : Math.ceil(rank * RANK_SPACING))
    kept.add(rank);
  for (const cold of COLDEST_COUNTS) {
    const last = firstWhere(0, counts.length, (at) => (counts[at] ?? 0) < cold);
    if (last > 0) kept.add(last);
  }
  kept.add(counts.length);
  const ranks = [...kept].sort((a, b) => a - b);
  const upTo: number[] = [];
  let sum = 0;
  for (let rank = 1; rank <= counts.length; rank++) {
    sum += counts[rank - 1] ?? 0;
    if (kept.has(rank)) upTo.push(sum);
  }
  return { ranks, counts: ranks.map((rank) => counts[rank - 1] ?? 0), upTo };
}

/**
 * Counts per key, hottest first, along the curve. Between two kept ranks they fall by a power law, shifted
 * so that their sum is the recorded one: the share of the top k keys is exact at every kept rank.
 */
export function countsOf(curve: PopularityCurve): Uint32Array {
  const counts = new Uint32Array(curve.ranks.at(-1) ?? 0);
  let fromRank = 0;
  let fromCount = curve.counts[0] ?? 0;
  let fromSum = 0;
  curve.ranks.forEach((rank, i) => {
    const count = curve.counts[i] ?? 0;
    const sum = curve.upTo[i] ?? 0;
    fillSegment(counts, fromRank, fromCount, rank, count, sum - fromSum);
    fromRank = rank;
    fromCount = count;
    fromSum = sum;
  });
  return counts;
}

/** Fills the ranks after `fromRank` up to `rank`, whose key has `count`, so that they sum to `sum`. */
function fillSegment(
  counts: Uint32Array,
  fromRank: number,
  fromCount: number,
  rank: number,
  count: number,
  sum: number,
): void {
  const steepness = ln(fromCount / count) / ln(rank / Math.max(1, fromRank));
  const above = (r: number) => (fromCount === count || fromRank === 0 ? 0 : count * expm1(steepness * ln(rank / r)));
  let raw = 0;
  for (let r = fromRank + 1; r <= rank; r++) raw += above(r);
  const excess = sum - count * (rank - fromRank);
  const scale = raw > 0 ? excess / raw : 0;
  const even = raw > 0 ? 0 : excess / (rank - fromRank);
  let exact = 0;
  let given = 0;
  for (let r = fromRank + 1; r <= rank; r++) {
    exact += count + above(r) * scale + even;
    counts[r - 1] = Math.round(exact) - given;
    given = Math.round(exact);
  }
}
