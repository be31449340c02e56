/**
 * The suites that every shipped algorithm passes, for custom ones: `evenkeel/conformance`. Each registers its tests
 * with vitest, so call it at the top of a test file.
 *
 * @example
 * ```ts
 * import { balancerConformance } from 'evenkeel/conformance';
 * import { fewestOpen } from './my-balancer.ts';
 *
 * balancerConformance(fewestOpen);
 * ```
 */

import * as balancers from './algorithms/balancers/balancer.conformance.ts';
import type { CustomBalancer } from './algorithms/balancers/balancer.ts';
import * as placements from './algorithms/placements/placement.conformance.ts';
import type { CustomPlacement } from './algorithms/placements/placement.ts';
import * as rebalancers from './algorithms/rebalancers/rebalance.conformance.ts';
import type { CustomRebalancer } from './algorithms/rebalancers/rebalancer.ts';
import { installDeterministicGlobals } from './experiment/custom/deterministic-globals.ts';
import { programAlgorithm } from './experiment/custom/program/program.conformance.ts';
import { seededBalancer, seededPlacement, seededRebalancer } from './experiment/custom/seeded.ts';

export type { BalancerPromises } from './algorithms/balancers/balancer.conformance.ts';
export type { PlacementPromises } from './algorithms/placements/placement.conformance.ts';
export type { RebalancerPromises } from './algorithms/rebalancers/rebalance.conformance.ts';
export { risingMoves } from './algorithms/rebalancers/shared/rising-moves.ts';
export { placementOf, rebalancerOf } from './experiment/custom/saved-calls.ts';
export { programAlgorithm };

// A library that is imported next may keep `Math.random` or `Date.now`.
installDeterministicGlobals();

/**
 * Tests the contract of a balancer, and `promises`.
 *
 * @param given - A definition, or the path of a program from the test file.
 * @example `balancerConformance('./my-balancer.py')`
 */
export function balancerConformance<Options>(
  given: CustomBalancer<Options> | string,
  promises?: balancers.BalancerPromises,
): void {
  balancers.balancerConformance(
    typeof given === 'string' ? programAlgorithm('balancer', given) : seededBalancer(given),
    promises,
  );
}

/**
 * Tests the contract of a placement, and `promises`.
 *
 * @param given - A definition, or the path of a program from the test file.
 * @example `placementConformance('./my-placement.py')`
 */
export function placementConformance<Options>(
  given: CustomPlacement<Options> | string,
  promises?: placements.PlacementPromises,
): void {
  placements.placementConformance(
    typeof given === 'string' ? programAlgorithm('placement', given) : seededPlacement(given),
    promises,
  );
}

/**
 * Tests the contract of a rebalancer, and `promises`.
 *
 * @param given - A definition, or the path of a program from the test file.
 * @example `rebalancerConformance('./my-rebalancer.py')`
 */
export function rebalancerConformance<Options>(
  given: CustomRebalancer<Options> | string,
  promises?: rebalancers.RebalancerPromises,
): void {
  rebalancers.rebalancerConformance(
    typeof given === 'string' ? programAlgorithm('rebalancer', given) : seededRebalancer(given),
    promises,
  );
}
