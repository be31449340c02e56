import { type AlgorithmRegistry, createAlgorithm, registryOf } from '../algorithm.ts';
import { containerBalancer } from './container-balancer.ts';
import { goals } from './goals/goals.ts';
import { greedyExceptions } from './greedy-exceptions.ts';
import { heatSplit } from './heat-split.ts';
import { hotKeysOver } from './hot-keys.ts';
import { leaseholders } from './leaseholders.ts';
import { none } from './none.ts';
import { optimal } from './optimal.ts';
import { placementTarget } from './placement-target.ts';
import { powerOfTwo } from './power-of-two.ts';
import type { Rebalancer, RebalancerDefinition } from './rebalancer.ts';
import { threshold } from './threshold.ts';
import { watermarks } from './watermarks.ts';
import { weightedMove } from './weighted-move.ts';

const plain: readonly RebalancerDefinition<unknown>[] = [
  placementTarget,
  greedyExceptions,
  threshold,
  containerBalancer,
  watermarks,
  goals,
  weightedMove,
  leaseholders,
  heatSplit,
  powerOfTwo,
  optimal,
  none,
];

export const rebalancers: AlgorithmRegistry<undefined, Rebalancer> = registryOf<RebalancerDefinition<unknown>>([
  ...plain,
  hotKeysOver(registryOf(plain)),
]);

/**
 * Creates a rebalancer from a name or a custom definition.
 *
 * @param options - As in the scenario; undefined for the defaults.
 * @throws AlgorithmError for an unknown name or a refused option.
 */
export function createRebalancer(choice: string | RebalancerDefinition<unknown>, options: unknown): Rebalancer {
  return createAlgorithm('rebalancer', rebalancers, choice, options, undefined);
}

export interface ClusterSize {
  readonly nodes: number;
  readonly partitions: number;
  readonly zones: number;
}

/** Nodes × partitions up to which a plan takes a few seconds. `goals` searches long if zones keep it from a goal. */
const MAX_SIZE_OF_OPTIMAL = 300_000;
const MAX_SIZE_OF_GOALS_IN_ZONES = 2_000_000;

/** Whether a shipped rebalancer plans too slowly for a run of this size. */
export function isTooSlow(name: string, { nodes, partitions, zones }: ClusterSize): boolean {
  if (name === optimal.name) return nodes * partitions > MAX_SIZE_OF_OPTIMAL;
  return name === goals.name && zones > 1 && nodes * partitions > MAX_SIZE_OF_GOALS_IN_ZONES;
}
