/**
 * The suites that every shipped algorithm passes, for custom ones: `evenkeel/conformance`. Each registers its tests with vitest, so call
 * it at the top of a test file.
 *
 * @example
 * ```ts
 * import { balancerConformance } from 'evenkeel/conformance';
 * import { fewestOpen } from './my-balancer.ts';
 *
 * balancerConformance(fewestOpen);
 * ```
 */

export { type BalancerPromises, balancerConformance } from './algorithms/balancers/balancer.conformance.ts';
export { type PlacementPromises, placementConformance } from './algorithms/placements/placement.conformance.ts';
export { type RebalancerPromises, rebalancerConformance } from './algorithms/rebalancers/rebalance.conformance.ts';
