import { z } from 'zod';
import { MersenneTwister } from '../hashes/mersenne-twister.ts';
import { compareIds } from '../placements/shared/hash-ring.ts';
import type { Backend, Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { createWithin, type InnerBalancers, Narrowing, type WithinOptions, withinOptions } from './shared/narrowing.ts';

const draws = new MersenneTwister();

/**
 * The subset of a client. Clients form rounds of as many as there are subsets; each round shuffles the backends and
 * deals them out. If the deal does not come out even, the remaining backends are left out in that round.
 *
 * Source: "Site Reliability Engineering" (2016), chapter 20, with the shuffle of the Python of its day: the orders that
 * the book prints.
 *
 * @param count - How many backends there are.
 * @returns Their positions, `subsetSize` of them or all.
 */
export function subsetOf(count: number, client: number, subsetSize: number): readonly number[] {
  const subsets = Math.max(1, Math.floor(count / subsetSize));
  const order = Array.from({ length: count }, (_, place) => place);
  draws.seedAsPython(Math.floor(client / subsets));
  for (let last = count - 1; last > 0; last--) {
    const other = Math.floor(draws.nextUnit() * (last + 1));
    const moved = order[last] ?? 0;
    order[last] = order[other] ?? 0;
    order[other] = moved;
  }
  const start = (client % subsets) * subsetSize;
  return order.slice(start, start + subsetSize);
}

/**
 * Restricts the inner balancer to this gateway's subset. If no eligible backend is in it, all are allowed, since a
 * request must reach a node that has its block.
 */
class DeterministicSubset extends Narrowing {
  readonly #client: number;
  readonly #subsetSize: number;
  /** Whether the backend at each place of the table is in the subset. */
  #isIn = new Uint8Array(0);
  offBecause: string | undefined;

  constructor(client: number, subsetSize: number, inner: Balancer) {
    super(inner);
    this.#client = client;
    this.#subsetSize = subsetSize;
  }

  override update(backends: readonly Backend[]): void {
    const { length } = backends;
    this.offBecause =
      length > this.#subsetSize
        ? undefined
        : `there are ${length} data nodes, and a subset has room for ${this.#subsetSize}`;
    const byId = [...backends].sort(compareIds);
    this.#isIn = new Uint8Array(backends.length);
    for (const place of subsetOf(backends.length, this.#client, this.#subsetSize)) {
      const index = byId[place]?.index;
      if (index !== undefined) this.#isIn[index] = 1;
    }
    super.update(backends);
  }

  protected narrow(backends: readonly Backend[], kept: Backend[]): number {
    let count = 0;
    for (const backend of backends) if (this.#isIn[backend.index] === 1) kept[count++] = backend;
    return count;
  }
}

export function deterministicSubsetOver(
  inner: InnerBalancers,
): BalancerDefinition<WithinOptions & { readonly subsetSize: number }> {
  return {
    name: 'deterministic-subset',
    summary: 'Each gateway talks to a subset of the backends only, dealt so that all backends are in as many subsets.',
    source:
      '"Site Reliability Engineering" (O’Reilly, 2016), chapter 20: deterministic subsetting; bit-exact with its example.',
    complexity:
      'Pick O(eligible) and that of the balancer inside; memory O(backends); update O(backends log backends).',
    weakness:
      'A change of the table shuffles again for all; with few replicas, most requests find none in the subset and go beyond it; few gateways leave backends out.',
    options: z.strictObject({
      ...withinOptions(inner, 'round-robin'),
      subsetSize: z.int().min(1).max(100_000).default(20).describe('Backends that a gateway talks to.'),
    }),
    create: (context: BalancerContext, chosen) =>
      new DeterministicSubset(context.seat?.position ?? 0, chosen.subsetSize, createWithin(inner, chosen, context)),
  };
}
