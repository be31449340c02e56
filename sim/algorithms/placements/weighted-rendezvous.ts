import { z } from 'zod';
import type { Placement, PlacementDefinition, PlacementNode, ReplicaSet } from './placement.ts';
import { fewFor } from './shared/few-cheapest.ts';
import { Spread } from './shared/spread.ts';
import { WeightedDraws } from './shared/weighted-draws.ts';

const options = z.strictObject({});

export type WeightedRendezvousOptions = z.infer<typeof options>;

/** Every node scores −w / ln u for the partition, with a u of its own in (0, 1), and the highest scores own it. */
class WeightedRendezvous implements Placement {
  readonly #draws: WeightedDraws;
  readonly #spread: Spread;

  constructor(nodes: readonly PlacementNode[]) {
    this.#draws = new WeightedDraws(nodes, 52);
    this.#spread = new Spread(nodes);
  }

  replicas(partition: number, count: number): ReplicaSet {
    this.#draws.start(partition, fewFor(count));
    return this.#spread.pick(this.#draws, count);
  }
}

export const weightedRendezvous: PlacementDefinition<WeightedRendezvousOptions> = {
  name: 'weighted-rendezvous',
  summary: 'Highest random weight: every node scores the partition by hash and weight, and the highest scores own it.',
  source:
    'D. Thaler, C. Ravishankar (1998); weights by C. Schindelhauer, G. Schomaker, "Weighted distributed hash tables" (2005). The hash is MurmurHash3.',
  complexity: 'Lookup O(nodes); memory O(nodes).',
  weakness:
    'A lookup asks every node, which is slow for thousands of them; shares still differ as chance does, by 1 / √partitions.',
  options,
  create: (nodes) => new WeightedRendezvous(nodes),
};
