import { z } from 'zod';
import type { HashRing } from '../placements/shared/hash-ring.ts';
import type { Backend, Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { murmurRing, virtualNodesOption } from './ring-hash.ts';
import { hashBalancer } from './shared/hashed-table.ts';

const options = z.strictObject({
  balanceFactor: z
    .number()
    .gt(1)
    .max(100)
    .default(1.25)
    .describe('c: how many times its share of the requests in flight a backend may have.'),
  mean: z
    .enum(['exact', 'floored'])
    .default('exact')
    .describe(
      'How a share is counted: as in the paper, or rounded down to a whole number first, as in lafikl/consistent.',
    ),
  virtualNodes: virtualNodesOption,
});

export type BoundedLoadRingOptions = z.infer<typeof options>;

/** The bound on requests in flight for each eligible backend. */
export class LoadBound {
  readonly #balanceFactor: number;
  readonly #isExact: boolean;
  /** Includes the request being placed. */
  #requests = 0;
  #totalWeight = 0;

  constructor({ balanceFactor, mean }: Pick<BoundedLoadRingOptions, 'balanceFactor' | 'mean'>) {
    this.#balanceFactor = balanceFactor;
    this.#isExact = mean === 'exact';
  }

  /** Computes the totals for the next request. */
  measure(eligible: readonly Backend[]): void {
    this.#requests = 1;
    this.#totalWeight = 0;
    for (const { inFlight, weight } of eligible) {
      this.#requests += inFlight;
      this.#totalWeight += weight;
    }
  }

  readonly hasRoom = ({ inFlight, weight }: Backend): boolean => {
    if (this.#isExact)
      return inFlight + 1 <= Math.ceil((this.#balanceFactor * this.#requests * weight) / this.#totalWeight);
    const share = Math.max(1, Math.floor((this.#requests * weight) / this.#totalWeight));
    return inFlight + 1 <= Math.ceil(this.#balanceFactor * share);
  };
}

/**
 * The owner of the first point clockwise from the key's hash whose backend is eligible and has room for one more. Loads
 * and weights are those of the eligible backends: a bound over the whole table might leave no replica of a key with
 * room. This way one always has room.
 */
function create(_context: BalancerContext, chosen: BoundedLoadRingOptions): Balancer {
  const bound = new LoadBound(chosen);
  return hashBalancer<HashRing<Backend>>(
    (backends, before) => murmurRing(backends, chosen.virtualNodes, before),
    (ring, table, eligible, { keyHash }) => {
      bound.measure(eligible);
      return table.at(table.nextWithRoom(ring.successor(keyHash), eligible, bound.hasRoom));
    },
  );
}

export const boundedLoadRing: BalancerDefinition<BoundedLoadRingOptions> = {
  name: 'bounded-load-ring',
  summary:
    'Consistent hashing with bounded loads: a key walks on around the ring while backends have more than c times their share.',
  source:
    'V. Mirrokni, M. Thorup, M. Zadimoghaddam, "Consistent hashing with bounded loads" (SODA 2018); bounds as in lafikl/consistent for mean = floored.',
  complexity:
    'Pick O(eligible × √virtualNodes), or O(eligible + backends / eligible) where that is less; memory O(backends × virtualNodes); update O(p) for that many points.',
  weakness:
    'Overflow lands on the next backend of the ring, and cascades; counts this gateway’s requests only; a key moves back and forth while its backend is nearly full.',
  options,
  create,
};
