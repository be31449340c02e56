import { LRUCache } from 'lru-cache';
import { expm1, log1p } from '../../base/math.ts';

/** The probabilities at which a distribution is kept: dense at both ends, where caches and tails are decided. */
export const probabilities: readonly number[] = [
  0, 0.02, 0.05, 0.1, 0.15, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.85, 0.9, 0.95, 0.98, 1,
];

const TABLE_STEPS = 2048;

/** Caches the lookup tables, since every trial of a comparison needs the same tables. */
const tables = new LRUCache<string, Float64Array, readonly number[]>({
  max: 256,
  memoMethod: (_key, _stale, { context }) => tableOf(context),
});

/**
 * Summarizes positive numbers by their quantiles at `probabilities`, to three digits; a single number if all are the
 * same. Empty for no values.
 */
export function summarise(values: ArrayLike<number>): readonly number[] {
  const sorted = new Float64Array(values).sort();
  if (sorted.length === 0) return [];
  const at = (p: number) => Number((sorted[Math.round(p * (sorted.length - 1))] ?? 0).toPrecision(3));
  const quantiles = probabilities.map(at);
  return quantiles.every((quantile) => quantile === quantiles[0]) ? quantiles.slice(0, 1) : quantiles;
}

/** The inverse of a distribution function, for drawing from it: between two kept quantiles the logarithm is linear. */
export class Quantiles {
  readonly #table: Float64Array;

  /** Quantiles as `summarise` gives them, ascending. */
  constructor(quantiles: readonly number[]) {
    this.#table = tables.memo(quantiles.join(), { context: quantiles });
  }

  /** The value below which a share `p` of the distribution lies; `p` in [0, 1]. */
  at(p: number): number {
    const place = p * TABLE_STEPS;
    const index = Math.min(TABLE_STEPS - 1, Math.floor(place));
    const low = this.#table[index] ?? 0;
    return low + ((this.#table[index + 1] ?? low) - low) * (place - index);
  }
}

function tableOf(quantiles: readonly number[]): Float64Array {
  const table = new Float64Array(TABLE_STEPS + 1).fill(quantiles[0] ?? 0);
  if (quantiles.length < 2) return table;
  // Interpolate log(1 + x), so that a value of 0 has a logarithm.
  const logs = quantiles.map(log1p);
  return table.map((_, step) => expm1(interpolate(logs, step / TABLE_STEPS)));
}

function interpolate(values: readonly number[], p: number): number {
  const first = values[0] ?? 0;
  let i = 1;
  while (i < probabilities.length - 1 && (probabilities[i] ?? 1) < p) i++;
  const fromP = probabilities[i - 1] ?? 0;
  const share = (p - fromP) / ((probabilities[i] ?? 1) - fromP);
  const low = values[i - 1] ?? first;
  return low + ((values[i] ?? first) - low) * share;
}
