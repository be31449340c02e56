import { z } from 'zod';
import { murmurPoints } from '../placements/ring.ts';
import { HashRing, pointCount } from '../placements/shared/hash-ring.ts';
import type { Backend, BalancerDefinition } from './balancer.ts';
import { hashBalancer } from './shared/hashed-table.ts';

export const virtualNodesOption = z
  .int()
  .min(4)
  .max(10_000)
  .default(160)
  .describe('Ring points of a backend of mean weight; imbalance falls with the square root of this number.');

const options = z.strictObject({ virtualNodes: virtualNodesOption });

/**
 * The ring of the placement `ring`, on which a key lies at its `keyHash`.
 *
 * @param before - The ring of the previous table.
 */
export function murmurRing(
  backends: readonly Backend[],
  virtualNodes: number,
  before?: HashRing<Backend>,
): HashRing<Backend> {
  const meanWeight = backends.reduce((sum, { weight }) => sum + weight, 0) / backends.length;
  return new HashRing(backends, ({ weight }) => pointCount(weight, meanWeight, virtualNodes), murmurPoints, before);
}

export const ringHash: BalancerDefinition<z.infer<typeof options>> = {
  name: 'ring-hash',
  summary:
    'Consistent hashing: a key goes to the eligible backend that follows it on a ring, and on to the next when that one fails.',
  source: 'D. Karger et al., "Consistent hashing and random trees" (1997), with MurmurHash3 and 32-bit points.',
  complexity:
    'Pick O(eligible × √virtualNodes), or O(backends / eligible) where that is less; memory O(backends × virtualNodes); update O(p) for p = backends × virtualNodes.',
  weakness: 'Blind to load: one backend serves all reads of a hot key, and shares differ by about 1 / √virtualNodes.',
  options,
  create: (_context, { virtualNodes }) =>
    hashBalancer<HashRing<Backend>>(
      (backends, before) => murmurRing(backends, virtualNodes, before),
      (ring, table, eligible, { keyHash }) => table.at(table.next(ring.successor(keyHash | 0), eligible)),
    ),
};
