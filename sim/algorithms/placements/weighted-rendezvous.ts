import { z } from 'zod';
import type { PlacementDefinition } from './placement.ts';
import { fewFor } from './shared/few-cheapest.ts';
import { Spread } from './shared/spread.ts';
import { WeightedDraws } from './shared/weighted-draws.ts';

export const weightedRendezvous: PlacementDefinition<unknown> = {
  name: 'weighted-rendezvous',
  summary: 'Highest random weight: every node scores the partition by hash and weight, and the highest scores own it.',
  source:
    'D. Thaler, C. Ravishankar (1998); weights by C. Schindelhauer, G. Schomaker, "Weighted distributed hash tables" (2005). The hash is MurmurHash3.',
  complexity: 'Lookup O(nodes); memory O(nodes).',
  weakness:
    'A lookup asks every node, which is slow for thousands of them; shares still differ as chance does, by 1 / √partitions.',
  options: z.strictObject({}),
  create(nodes) {
    const draws = new WeightedDraws(nodes, 52);
    const spread = new Spread(nodes);
    return {
      replicas(partition, count) {
        draws.start(partition, fewFor(count));
        return spread.pick(draws, count);
      },
    };
  },
};
