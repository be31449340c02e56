import { z } from 'zod';
import { refuseCopiesBeyondSets } from '../fitted-options.ts';
import type { PlacementDefinition } from '../placement.ts';
import { CopysetPlacement } from '../shared/copyset-placement.ts';
import { checkEqualWeights, unequalWeights } from '../shared/equal-weights.ts';
import { PermutedCopysets } from './permuted-copysets.ts';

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
    .describe(
      'Nodes that share data with a node, rounded up to a multiple of replicas − 1; ' +
        'fewer make losses rarer but larger.',
    ),
  unequalWeights,
});

export const copysets: PlacementDefinition<z.infer<typeof options>> = {
  name: 'copysets',
  summary:
    'Few groups of nodes hold all replicas: the first node by hash, the others from one of the groups that it is in.',
  source:
    'A. Cidon et al., "Copysets: reducing the frequency of data loss in cloud storage" (ATC 2013). Chances are MurmurHash3’s.',
  complexity:
    'Lookup O(nodes); memory O(nodes × scatterWidth), build O(permutations × nodes) with zones enough, O(permutations × nodes²) at worst.',
  weakness:
    'Ignores weights; a loss is rarer but larger; repair has few sources. Built from scratch for other nodes all groups change, evolved few do.',
  disruption: 2.5,
  options,
  replicasFor: refuseCopiesBeyondSets('copysets'),
  create: (nodes, { replicas, scatterWidth, unequalWeights: choice }, before) => {
    checkEqualWeights('copysets', nodes, choice);
    const permutations = Math.ceil(scatterWidth / (replicas - 1));
    return new CopysetPlacement(new PermutedCopysets(nodes, replicas, permutations, before), replicas);
  },
};
