import { z } from 'zod';
import { AlgorithmError } from '../algorithm.ts';
import { Word64 } from '../hashes/word64.ts';
import type { Backend, Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { firstOf } from './shared/eligible.ts';
import { EnvoyBoundedLoad, hashBalanceFactorOption } from './shared/envoy-bounded-load.ts';
import { hashBalancer } from './shared/hashed-table.ts';
import { textHashes } from './shared/text-hash.ts';
import { WideRing } from './shared/wide-ring.ts';

const options = z.strictObject({
  minRingSize: z.int().min(1).max(8_388_608).default(1024).describe('Points of the whole ring, at least.'),
  maxRingSize: z.int().min(1).max(8_388_608).default(8_388_608).describe('Points of the whole ring, at most.'),
  hash: z
    .enum(['xxh64', 'murmur64a-envoy'])
    .default('xxh64')
    .describe(
      'How backends are hashed onto the ring; the second is Envoy’s MURMUR_HASH_2. Keys are always hashed with XXH64.',
    ),
  hashBalanceFactor: hashBalanceFactorOption,
});

export type EnvoyRingHashOptions = z.infer<typeof options>;

/**
 * How many points each backend has. The lightest gets a whole number; the others as many as running sums call for, so
 * that a share is off by less than one point.
 */
export function envoyPointCounts(
  backends: readonly Backend[],
  minRingSize: number,
  maxRingSize: number,
): readonly number[] {
  const total = backends.reduce((sum, { weight }) => sum + weight, 0);
  const shares = backends.map(({ weight }) => weight / total);
  const least = shares.reduce((min, share) => Math.min(min, share), 1);
  const scale = Math.min(Math.ceil(least * minRingSize) / least, maxRingSize);
  let target = 0;
  let current = 0;
  return shares.map((share) => {
    target += scale * share;
    const before = current;
    while (current < target) current++;
    return current - before;
  });
}

/** The ring of a table: the hashes of `<id>_<i>`. */
export function envoyRing(
  backends: readonly Backend[],
  { minRingSize, maxRingSize, hash }: Pick<EnvoyRingHashOptions, 'minRingSize' | 'maxRingSize' | 'hash'>,
): WideRing {
  const hashOf = textHashes[hash];
  return new WideRing(backends, envoyPointCounts(backends, minRingSize, maxRingSize), (place, i, into) =>
    hashOf(`${backends[place]?.id ?? ''}_${i}`, into),
  );
}

/**
 * The owner of the first point at or after the key's hash whose backend is eligible. In Envoy, attempts are steps
 * around the ring; here each backend that is not eligible costs one. Then the bound on load applies, if there is one.
 * When a host's health changes, Envoy builds a new ring from the others. Here the eligible backends differ from key to
 * key, so the ring stays.
 */
function create(_context: BalancerContext, chosen: EnvoyRingHashOptions): Balancer {
  const { minRingSize, maxRingSize } = chosen;
  if (minRingSize > maxRingSize)
    throw new AlgorithmError({
      family: 'balancer',
      algorithm: 'envoy-ring-hash',
      path: 'options.minRingSize',
      found: minRingSize,
      accepted: `at most maxRingSize, ${maxRingSize}`,
    });
  const bound = new EnvoyBoundedLoad(chosen.hashBalanceFactor);
  const hash = new Word64();
  return hashBalancer(
    (backends) => envoyRing(backends, chosen),
    (ring, table, eligible, { key }) => {
      const position = table.next(ring.successor(textHashes.xxh64(key, hash)), eligible);
      return bound.choose(table.at(position) ?? firstOf(eligible), hash, eligible);
    },
  );
}

export const envoyRingHash: BalancerDefinition<EnvoyRingHashOptions> = {
  name: 'envoy-ring-hash',
  summary:
    'Consistent hashing as Envoy does it: a ring of 1,024 points in all, and a bound on load where one is asked for.',
  source: 'Envoy, ring_hash_lb.cc (RING_HASH) and thread_aware_lb_impl.cc for hashBalanceFactor; bit-exact.',
  complexity:
    'Pick O(eligible × √p), or O(log p + backends / eligible) where that is less, for p points, 1,024 or one a backend by default; memory O(p); update O(p log p).',
  weakness:
    'The ring’s size is fixed in all: beyond 1,024 equal backends each has one point, and the shares are as uneven as chance.',
  options,
  create,
};
