import { z } from 'zod';
import { ketamaPoint, ketamaPointCount, ketamaPoints } from '../placements/ketama.ts';
import { HashRing } from '../placements/shared/hash-ring.ts';
import type { Backend, BalancerDefinition } from './balancer.ts';
import { RingBalancer } from './shared/ring-balancer.ts';

const options = z.strictObject({
  virtualNodes: z
    .int()
    .min(4)
    .max(10_000)
    .multipleOf(4)
    .default(160)
    .describe('Points of a backend of mean weight, four a digest; libketama has 160.'),
});

export type KetamaOptions = z.infer<typeof options>;

/** libketama's continuum, as the placement `ketama` has it. */
export function ketamaRing(
  backends: readonly Backend[],
  virtualNodes: number,
  before?: HashRing<Backend>,
): HashRing<Backend> {
  const totalWeight = backends.reduce((sum, { weight }) => sum + weight, 0);
  const cluster = { nodes: backends.length, totalWeight, virtualNodes };
  return new HashRing(backends, ({ weight }) => ketamaPointCount(weight, cluster), ketamaPoints, before);
}

export const ketama: BalancerDefinition<KetamaOptions> = {
  name: 'ketama',
  summary: 'Consistent hashing with the continuum that memcached clients share: MD5, four points a digest.',
  source: 'R. Jones, libketama (Last.fm, 2007), ketama.c; bit-exact.',
  complexity:
    'Pick O(eligible × √virtualNodes), or O(backends / eligible) where that is less, and an MD5; memory O(backends × virtualNodes); update O(p) for that many points.',
  weakness:
    'Blind to load; MD5 costs more than the lookup; rounds down to whole digests, so a weight of less than 1/40 of the mean gets nothing.',
  options,
  create: (_context, { virtualNodes }) =>
    new RingBalancer(
      (backends, before) => ketamaRing(backends, virtualNodes, before),
      ({ key }) => ketamaPoint(key) | 0,
    ),
};
