import { z } from 'zod';
import type { Backend, BalancerDefinition } from './balancer.ts';
import { firstOf, isEquallyLoaded, isLessLoaded } from './shared/eligible.ts';
import { maxFailsOption, SmoothWeights } from './shared/smooth-weights.ts';

const options = z.strictObject({
  maxFails: maxFailsOption.describe(
    'Among equally loaded backends, a failure lowers the effective weight by weight / maxFails; 0: failures cost nothing.',
  ),
});

class LeastOutstanding extends SmoothWeights {
  override pick(eligible: readonly Backend[]): Backend {
    let least = firstOf(eligible);
    let ties = 0;
    for (const backend of eligible) {
      if (isLessLoaded(backend, least)) {
        least = backend;
        ties = 1;
      } else if (isEquallyLoaded(backend, least)) {
        ties++;
      }
    }
    return ties === 1 ? least : this.step(eligible, least);
  }
}

export const leastOutstanding: BalancerDefinition<z.infer<typeof options>> = {
  name: 'least-outstanding',
  summary:
    'Picks the backend with the fewest requests in flight per weight; ties take turns by smooth weighted round robin.',
  source: 'nginx, ngx_http_upstream_least_conn_module.c.',
  complexity: 'Pick O(eligible); memory O(backends).',
  weakness:
    'Knows this gateway’s requests only, and sends a flood to a backend that fails fast, since its requests are soon over.',
  options,
  create: (_context, chosen) => new LeastOutstanding(chosen.maxFails),
};
