import { NEW_DATA_NAMES } from '../algorithms/new-data/policies.ts';
import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { withSettings } from './focus-shapes.ts';

const NEW_DATA_TRIAL_SHARE = 0.1;

/** Lets a policy place the new data of some trials. Half of them keep their rebalancer, which may move old data too. */
export function withNewDataPolicy(input: ScenarioInput, seed: number): ScenarioInput {
  const random = new RandomChoices(seed, 'new-data');
  if (!random.flipCoin(NEW_DATA_TRIAL_SHARE) || input.cluster.keyLayout === 'ordered') return input;
  const { rebalancer: _drawn, ...cluster } = input.cluster;
  return withSettings(random.flipCoin() ? input : { ...input, cluster }, 'client', {
    newData: random.pick(NEW_DATA_NAMES),
  });
}
