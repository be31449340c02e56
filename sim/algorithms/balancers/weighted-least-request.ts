import { z } from 'zod';
import { exp, ln } from '../../base/math.ts';
import type { Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { Deadlines } from './shared/deadlines.ts';
import { drawUniformly, haveOneWeight } from './shared/eligible.ts';

const options = z.strictObject({
  choiceCount: z
    .int()
    .min(2)
    .max(64)
    .default(2)
    .describe('How many backends are looked at, with replacement, while all have one weight.'),
  activeRequestBias: z
    .number()
    .min(0)
    .max(100)
    .default(1)
    .describe('Where weights differ: a backend counts as weight / (requests in flight + 1)^bias; 0: by weight alone.'),
});

export type WeightedLeastRequestOptions = z.infer<typeof options>;

/**
 * While all backends have one weight, the one with the fewest requests of a few that are drawn; else earliest deadline
 * first, by weights that requests in flight lower at the moment of the pick.
 */
function create(
  { random }: BalancerContext,
  { choiceCount, activeRequestBias: bias }: WeightedLeastRequestOptions,
): Balancer {
  const deadlines = new Deadlines(random, ({ weight, inFlight }) => {
    if (bias === 1) return weight / (inFlight + 1);
    return bias === 0 ? weight : weight / exp(bias * ln(inFlight + 1));
  });
  let isUniform = true;
  return {
    update(backends) {
      isUniform = haveOneWeight(backends);
      deadlines.update(backends);
    },
    pick(eligible) {
      if (!isUniform) return deadlines.pick(eligible);
      let fewest = drawUniformly(eligible, random);
      for (let drawn = 1; drawn < choiceCount; drawn++) {
        const other = drawUniformly(eligible, random);
        if (other.inFlight < fewest.inFlight) fewest = other;
      }
      return fewest;
    },
    onDone() {},
  };
}

export const weightedLeastRequest: BalancerDefinition<WeightedLeastRequestOptions> = {
  name: 'weighted-least-request',
  summary:
    'Equal weights: fewest requests in flight of two drawn with replacement. Else turns by weight / (requests in flight + 1)^bias.',
  source:
    'Envoy, LEAST_REQUEST (least_request_lb.cc), N_CHOICES. Its slow start is the gateway’s policy slow-start here, which lowers the weight by the same formula.',
  complexity: 'Equal weights: pick O(choiceCount). Else O(eligible); memory O(backends).',
  weakness:
    'Draws with replacement find one backend twice, so a choice is wasted. By deadlines, load counts when a turn is set, not when it comes: a burst is noticed a turn late.',
  options,
  create,
};
