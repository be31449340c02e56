import { z } from 'zod';
import type { Placement, PlacementDefinition } from './placement.ts';
import { weightedRendezvous } from './weighted-rendezvous.ts';

const options = z.strictObject({
  length: z.int().min(1).default(8).describe('How many neighbouring partitions go together.'),
});

/**
 * Partitions in runs of neighbours that have the same owners: ranges of the hashed key space, as DynamoDB and Slicer
 * keep them. They are what rebalancers split and merge.
 */
export const ranges: PlacementDefinition<z.infer<typeof options>> = {
  name: 'ranges',
  summary: 'Neighbouring partitions go together; the node with the highest score for a range, by weight, holds it.',
  source: 'Ranges of hashed keys as in DynamoDB (ATC 2022) and Slicer (OSDI 2016); weighted rendezvous over them.',
  complexity: 'Lookup O(nodes); memory O(nodes).',
  weakness:
    'As uneven as the few ranges that there are, until a rebalancer splits those that are too much for their nodes.',
  options,
  create: (nodes, { length }): Placement => {
    const owners = weightedRendezvous.create(nodes, weightedRendezvous.options.parse({}));
    return { replicas: (partition, count) => owners.replicas(Math.floor(partition / length), count) };
  },
};
