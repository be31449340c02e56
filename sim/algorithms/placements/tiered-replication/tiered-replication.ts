import { z } from 'zod';
import { refuseCopiesBeyondSets } from '../fitted-options.ts';
import type { PlacementDefinition } from '../placement.ts';
import { CopysetPlacement } from '../shared/copyset-placement.ts';
import { checkEqualWeights, unequalWeights } from '../shared/equal-weights.ts';
import { GreedyCopysets } from './greedy-copysets.ts';

const options = z.strictObject({
  replicas: z
    .int()
    .min(2)
    .max(16)
    .default(3)
    .describe('Nodes in a copyset; in a trial by default the store’s number of replicas.'),
  scatterWidth: z
    .int()
    .min(1)
    .max(1000)
    .default(10)
    .describe('Minimum number of other nodes that share data with a node, as far as zones allow.'),
  unequalWeights,
});

export const tieredReplication: PlacementDefinition<z.infer<typeof options>> = {
  name: 'tiered-replication',
  summary:
    'Copysets made one by one, each for a node that shares data with too few, of those that share with the fewest.',
  source:
    'A. Cidon et al., "Tiered replication: a cost-effective alternative to full cluster geo-replication" (ATC 2015); sets as in Chartbeat’s trepl. Its backup tier is a zone here.',
  complexity: 'Lookup O(nodes); memory O(nodes × scatterWidth), build O(nodes² × scatterWidth²).',
  weakness:
    'Ignores weights; a loss is rarer but larger; repair has few sources. A node may be in more sets than another, and then has up to half more data than its share.',
  disruption: 2.5,
  options,
  replicasFor: refuseCopiesBeyondSets('tiered-replication'),
  create: (nodes, { replicas, scatterWidth, unequalWeights: choice }, before) => {
    checkEqualWeights('tiered-replication', nodes, choice);
    return new CopysetPlacement(new GreedyCopysets(nodes, replicas, scatterWidth, before), replicas);
  },
};
