import { z } from 'zod';
import type { BalancerDefinition } from './balancer.ts';
import { maxFailsOption, SmoothWeights } from './shared/smooth-weights.ts';

const options = z.strictObject({
  maxFails: maxFailsOption.describe(
    'A failure lowers the effective weight by weight / maxFails; 0: failures cost nothing.',
  ),
});

export const smoothWeightedRoundRobin: BalancerDefinition<z.infer<typeof options>> = {
  name: 'smooth-weighted-round-robin',
  summary:
    'Takes turns in proportion to weight, evenly spread in time (5, 1, 1 gives a a b a c a a); failures lower the weight for a while.',
  source:
    'nginx, ngx_http_upstream_round_robin.c. Skipping a failed server for fail_timeout is left to the gateway, which decides which backends are eligible.',
  complexity: 'Pick O(eligible); memory O(backends).',
  weakness: 'Counts requests, not work: a slow backend or a few costly requests build a queue that it does not see.',
  options,
  create: (_context, chosen) => new SmoothWeights(chosen.maxFails),
};
