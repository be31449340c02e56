import { z } from 'zod';
import type { AlgorithmInfo } from '../../algorithm.ts';
import type { Word64 } from '../../hashes/word64.ts';
import type { PlacementDefinition } from '../placement.ts';
import { ranksOf } from './bucket-owners.ts';
import { checkEqualWeights, unequalWeights } from './equal-weights.ts';
import { placementByHash } from './owner-stream.ts';

const options = z.strictObject({ unequalWeights });

export const lastInFirstOut =
  'Only the last bucket can be removed. If another node leaves, the last one takes its bucket, which moves twice the minimum.';

/**
 * A placement by a function from a hash and the number of buckets to a bucket, which knows no names: the buckets are
 * numbered here (`ranksOf`). A join at the end is as cheap as the source promises; where another node than the last
 * leaves, the last one changes buckets, as is usual with these algorithms.
 *
 * @param bucketOf - Bucket of a hash, 0 to `buckets` − 1; `buckets` is 1 or more.
 */
export function rankedBuckets(
  info: AlgorithmInfo,
  bucketOf: (hash: Word64, buckets: number) => number,
): PlacementDefinition<z.infer<typeof options>> {
  return {
    ...info,
    disruption: 3,
    options,
    create: (nodes, chosen, before) => {
      checkEqualWeights(info.name, nodes, chosen.unequalWeights);
      const ranked = ranksOf(nodes, before?.nodes);
      const placement = placementByHash(ranked, (hash) => bucketOf(hash, ranked.length));
      return Object.assign(placement, { table: () => ({ nodes: ranked.map(({ id }) => id), rows: [] }) });
    },
  };
}
