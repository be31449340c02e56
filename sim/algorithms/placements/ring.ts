import { z } from 'zod';
import { murmur3, murmur3Word } from '../hashes/hash.ts';
import type { PlacementDefinition, PlacementNode } from './placement.ts';
import { HashRing, pointCount } from './shared/hash-ring.ts';
import { placementByRing } from './shared/owner-stream.ts';

const options = z.strictObject({
  virtualNodes: z
    .int()
    .min(1)
    .max(10_000)
    .default(160)
    .describe('Ring points of a node of unit weight; imbalance falls with the square root of this number.'),
  unitWeight: z
    .number()
    .positive()
    .nullable()
    .default(null)
    .describe(
      'Weight that gets virtualNodes points; null: the mean weight, so a join that changes the mean moves a few points of every node.',
    ),
});

/** Keeps the points of partitions apart from those of nodes. */
const partitionSeed = murmur3('partition');

/** A node's points: MurmurHash3 of its id, with the number of the point as seed. */
export function murmurPoints({ id }: Pick<PlacementNode, 'id'>, count: number): Uint32Array {
  const found = new Uint32Array(count);
  for (let replica = 0; replica < count; replica++) found[replica] = murmur3(id, replica);
  return found;
}

/** The point of a partition on a ring of such points. */
export function murmurPoint(partition: number): number {
  return murmur3Word(partition, partitionSeed);
}

export const ring: PlacementDefinition<z.infer<typeof options>> = {
  name: 'ring',
  summary:
    'Consistent hashing with virtual nodes by weight: the owners are the nodes that follow the partition on a ring.',
  source: 'D. Karger et al. (1997); G. DeCandia et al., "Dynamo" (2007), for virtual nodes and the preference list.',
  complexity: 'Lookup O(replicas) expected; memory O(p), build O(p) for p = nodes × virtualNodes.',
  weakness:
    'Shares differ by about 1 / √virtualNodes; a zone’s first node after a long run of other zones gets more than its share.',
  weightDisruption: 2.5,
  options,
  create: (nodes, { virtualNodes, unitWeight }) => {
    const unit = unitWeight ?? nodes.reduce((sum, node) => sum + node.weight, 0) / nodes.length;
    const onRing = new HashRing(nodes, ({ weight }) => pointCount(weight, unit, virtualNodes), murmurPoints);
    return placementByRing(nodes, onRing, murmurPoint);
  },
};
