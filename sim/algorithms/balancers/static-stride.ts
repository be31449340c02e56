import { z } from 'zod';
import type { RandomStream } from '../../host.ts';
import type { Backend, Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { firstOf } from './shared/eligible.ts';

/** A backend of this weight takes every turn. */
export const FULL_STRIDE = 65_535;

/** Keeps neighbours of similar weight from skipping the same rounds. */
const OFFSET = (FULL_STRIDE - 1) / 2;

/** Counters of rounds of replica sets, a power of two; one more is that of the whole table. */
const SEQUENCES = 1024;

/**
 * Round after round over the eligible backends. Each takes part in a share of the rounds that corresponds to its
 * weight, evenly spread. The only state is the count of turns offered.
 *
 * gRPC has one such count for each set of ready backends, and so does this: replica sets find theirs by hash. With one
 * count for all, sets that are asked in turn would each see the same turns repeatedly.
 */
class StaticStride implements Balancer {
  #weights: Uint16Array = new Uint16Array(0);
  readonly #sequences: Uint32Array;

  constructor(random: RandomStream) {
    // A start of its own for each gateway, or all would ask the same backend at the same time.
    this.#sequences = new Uint32Array(SEQUENCES + 1).fill(random.below(0x1_0000_0000));
  }

  update(backends: readonly Backend[]): void {
    this.#weights = strideWeights(backends.map(({ weight }) => weight));
  }

  pick(eligible: readonly Backend[]): Backend {
    const first = firstOf(eligible);
    const count = eligible.length;
    if (count === 1) return first;
    const set = count === this.#weights.length ? SEQUENCES : hashOfSet(eligible) & (SEQUENCES - 1);
    let sequence = this.#sequences[set] ?? 0;
    for (;;) {
      const position = sequence % count;
      const round = (sequence - position) / count;
      sequence = (sequence + 1) >>> 0;
      const backend = eligible[position] ?? first;
      const weight = this.#weights[backend.index] ?? FULL_STRIDE;
      if ((weight * round + OFFSET * position) % FULL_STRIDE < FULL_STRIDE - weight) continue;
      this.#sequences[set] = sequence;
      return backend;
    }
  }

  onDone(): void {}
}

function hashOfSet(eligible: readonly Backend[]): number {
  let hash = 0;
  for (const { index } of eligible) {
    hash = Math.imul(hash ^ index, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}

export const staticStride: BalancerDefinition<unknown> = {
  name: 'static-stride',
  summary: 'Round robin in which each backend skips rounds in proportion to how far its weight is below the largest.',
  source:
    'gRPC, weighted_round_robin, StaticStrideScheduler (gRFC A58). Weights are fixed-point; the largest counts as at most 10 times the mean, the smallest as at least a tenth of it.',
  complexity:
    'Pick O(largest / mean weight) on average, and O(eligible) where only some are eligible; memory O(backends) and 1,025 counters.',
  weakness:
    'Counts requests, not work, and looks at no load. Weights further than a factor of 10 from the mean are clipped. A backend skips up to 100 rounds.',
  options: z.strictObject({}),
  create: (context: BalancerContext) => new StaticStride(context.random),
};

/** The largest weight counts as at most this many times the mean, the smallest as at least the inverse. */
const SPREAD = 10;

/**
 * Weights as whole shares of {@link FULL_STRIDE}, the largest of which is whole. One that is not above 0 (a backend
 * that nothing is known of) counts as the mean of the others.
 *
 * Source: gRPC, `StaticStrideScheduler`.
 */
export function strideWeights(weights: readonly number[]): Uint16Array {
  const known = weights.filter((weight) => weight > 0);
  if (known.length === 0) return new Uint16Array(weights.length).fill(FULL_STRIDE);
  const mean = known.reduce((sum, weight) => sum + weight, 0) / known.length;
  const most = Math.min(Math.max(...known), SPREAD * mean);
  const scale = FULL_STRIDE / most;
  const least = Math.ceil((scale * mean) / SPREAD);
  return Uint16Array.from(weights, (weight) =>
    weight > 0 ? Math.max(Math.round(scale * Math.min(weight, most)), least) : Math.round(scale * mean),
  );
}
