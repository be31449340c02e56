import { z } from 'zod';
import { ketamaPoint, ketamaRing } from '../placements/ketama.ts';
import type { HashRing } from '../placements/shared/hash-ring.ts';
import type { Backend, BalancerDefinition } from './balancer.ts';
import { hashBalancer } from './shared/hashed-table.ts';

const options = z.strictObject({
  virtualNodes: z
    .int()
    .min(4)
    .max(10_000)
    .multipleOf(4)
    .default(160)
    .describe('Points of a backend of mean weight, four a digest; libketama has 160.'),
});

export const ketama: BalancerDefinition<z.infer<typeof options>> = {
  name: 'ketama',
  summary: 'Consistent hashing with the continuum that memcached clients share: MD5, four points a digest.',
  source: 'R. Jones, libketama (Last.fm, 2007), ketama.c; bit-exact.',
  complexity:
    'Pick O(eligible × √virtualNodes), or O(backends / eligible) where that is less, and an MD5; memory O(backends × virtualNodes); update O(p) for that many points.',
  weakness:
    'Blind to load; MD5 costs more than the lookup; rounds down to whole digests, so a weight of less than 1/40 of the mean gets nothing.',
  options,
  create: (_context, { virtualNodes }) =>
    hashBalancer<HashRing<Backend>>(
      (backends, before) => ketamaRing(backends, virtualNodes, before),
      (ring, table, eligible, { key }) => table.at(table.next(ring.successor(ketamaPoint(key) | 0), eligible)),
    ),
};
