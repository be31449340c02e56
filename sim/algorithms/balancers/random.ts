import { z } from 'zod';
import type { BalancerDefinition } from './balancer.ts';
import { drawByWeight, drawUniformly, haveOneWeight } from './shared/eligible.ts';

const options = z.strictObject({
  weighted: z.boolean().default(true).describe('Draw in proportion to weight; false: all backends alike.'),
});

export const random: BalancerDefinition<z.infer<typeof options>> = {
  name: 'random',
  summary: 'Draws one of the eligible backends, in proportion to weight.',
  source: 'The null model. Loads of n requests on n backends peak at about ln n / ln ln n (balls into bins).',
  complexity: 'Pick O(1), or O(eligible) where weights differ; memory O(1).',
  weakness: 'Queues become uneven: it ignores load, latency and failures.',
  options,
  create(context, { weighted }) {
    // Equal weights need no scan over the eligible backends.
    let isUniform = true;
    return {
      update(backends) {
        isUniform = !weighted || haveOneWeight(backends);
      },
      pick(eligible) {
        if (isUniform || eligible.length === 1) return drawUniformly(eligible, context.random);
        return drawByWeight(eligible, context.random);
      },
      onDone() {},
    };
  },
};
