import { z } from 'zod';
import type { RebalancerDefinition } from './rebalancer.ts';
import { dataBesideShare, standstill } from './shared/standstill.ts';

export const none: RebalancerDefinition<unknown> = {
  name: 'none',
  summary: 'Never moves a partition: new nodes stay empty and draining ones stay full.',
  source: 'the null model',
  complexity: 'O(1)',
  weakness: 'Everything; it shows what rebalancing is worth.',
  options: z.strictObject({}),
  create: () => ({
    plan: () => [],
    whyNone: (view) => standstill(view, () => 'the rebalancer “none” never moves anything', dataBesideShare),
  }),
};
