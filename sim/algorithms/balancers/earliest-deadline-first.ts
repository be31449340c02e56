import { z } from 'zod';
import type { BalancerDefinition } from './balancer.ts';
import { Deadlines } from './shared/deadlines.ts';

export const earliestDeadlineFirst: BalancerDefinition<unknown> = {
  name: 'earliest-deadline-first',
  summary:
    'Takes turns in proportion to weight: each backend is due again 1 / weight after its last turn, in virtual time.',
  source: 'Envoy, weighted round robin by its EdfScheduler, with the same random start.',
  complexity: 'Pick O(eligible), where Envoy has O(log backends) over a set that is fixed; memory O(backends).',
  weakness:
    'Backends of one weight are due together, so their turns come in runs, where smooth round robin would mix them with others. Counts requests, not work.',
  options: z.strictObject({}),
  create: ({ random }) => new Deadlines(random, ({ weight }) => weight),
};
