import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { withCluster } from './focus-shapes.ts';

const CACHED_TRIAL_SHARE = 0.2;

/**
 * Gives the data nodes of some trials a read cache, whose size ranges from less than one block to more than all data.
 */
export function withReadCache(input: ScenarioInput, seed: number): ScenarioInput {
  const random = new RandomChoices(seed, 'read cache');
  if (!random.flipCoin(CACHED_TRIAL_SHARE)) return input;
  const cache = {
    cacheBytes: random.logUniform(4_096, 16_777_216),
    ...(random.flipCoin() && { cacheSurvivesRestart: true }),
    ...(random.flipCoin() && { cachePolicy: 'segmented-lru' as const }),
    ...(random.flipCoin() && { cacheMaxObjectBytes: random.logUniform(1_024, 262_144) }),
    ...(random.flipCoin() && { cacheCoalescesMisses: false }),
  };
  return withCluster(input, { data: { ...input.cluster.data, ...cache } });
}
