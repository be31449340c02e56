import { z } from 'zod';
import type { PlacementDefinition } from './placement.ts';
import { inNaturalOrder } from './shared/by-name.ts';
import { checkEqualWeights, unequalWeights } from './shared/equal-weights.ts';
import { placementByCircle } from './shared/owner-stream.ts';

const options = z.strictObject({ unequalWeights });

export const modulo: PlacementDefinition<z.infer<typeof options>> = {
  name: 'modulo',
  summary: 'The node at the remainder of the partition by the number of nodes, and those behind it: as even as can be.',
  source: 'Folklore; the replicas behind the first follow in turn.',
  complexity: 'Lookup O(replicas); memory O(nodes).',
  weakness: 'A join or leave moves nearly all of the data: n of n + 1 partitions.',
  disruption: Number.POSITIVE_INFINITY,
  options,
  create: (nodes, chosen) => {
    checkEqualWeights('modulo', nodes, chosen.unequalWeights);
    return placementByCircle(
      inNaturalOrder(nodes),
      Int32Array.from(nodes.keys()),
      (partition) => partition % nodes.length,
    );
  },
};
