import { type AlgorithmDefinition, type Custom, completed, isDefinition } from '../../algorithms/algorithm.ts';
import type { Placement, PlacementNode, PlacementTable } from '../../algorithms/placements/placement.ts';
import { createPlacement } from '../../algorithms/placements/registry.ts';
import type { Rebalancer } from '../../algorithms/rebalancers/rebalancer.ts';
import { createRebalancer } from '../../algorithms/rebalancers/registry.ts';
import { installDeterministicGlobals } from './deterministic-globals.ts';
import { guardedPlacement } from './guarded-placement.ts';
import { guardedRebalancer } from './guarded-rebalancer.ts';
import { findExportedDefinition } from './plugin-file.ts';

/**
 * Helpers for the tests that `run --save-test` writes. They take an algorithm as a shipped name, a definition, or a
 * module that exports a definition.
 */

/**
 * Builds a rebalancer with the same contract checks as in a trial.
 *
 * @example `const moves = (view: RebalanceView) => rebalancerOf('threshold', {}).plan(view)`
 */
export function rebalancerOf(algorithm: string | object, options: unknown): Rebalancer {
  const choice =
    typeof algorithm === 'string'
      ? algorithm
      : guardedRebalancer(definitionOf<undefined, Rebalancer>(algorithm, 'rebalancer'));
  return createRebalancer(choice, options);
}

/**
 * Builds a placement with the same contract checks as in a trial.
 *
 * @example `const owners = (nodes: PlacementNode[]) => placementOf('ring', {}, nodes).replicas(0, 3)`
 */
export function placementOf(
  algorithm: string | object,
  options: unknown,
  nodes: readonly PlacementNode[],
  before?: PlacementTable,
): Placement {
  const choice =
    typeof algorithm === 'string'
      ? algorithm
      : guardedPlacement(definitionOf<readonly PlacementNode[], Placement>(algorithm, 'placement'));
  return createPlacement(choice, options, nodes, before);
}

function definitionOf<Context, Instance>(algorithm: object, family: 'placement' | 'rebalancer') {
  installDeterministicGlobals();
  const found = isDefinition(algorithm)
    ? algorithm
    : findExportedDefinition({ ...algorithm }, family, `the ${family}'s module`);
  return completed(found as Custom<AlgorithmDefinition<unknown, Context, Instance>>);
}
