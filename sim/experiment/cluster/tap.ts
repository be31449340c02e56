import { findAlgorithm } from '../../algorithms/algorithm.ts';
import type { BalancerDefinition } from '../../algorithms/balancers/balancer.ts';
import { balancers } from '../../algorithms/balancers/registry.ts';
import type { PlacementDefinition } from '../../algorithms/placements/placement.ts';
import type { RebalancerDefinition } from '../../algorithms/rebalancers/rebalancer.ts';
import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import type { Host } from '../../host.ts';
import type { StoreClient } from '../../store/client/client.ts';
import type { ClusterSpec } from '../scenario.ts';
import { type Salt, withSeededLayout } from './seeded-layout.ts';

/** Wraps parts of a cluster at their interfaces, to see what passes there. A wrapper must behave like its part. */
export interface Tap {
  balancer?(definition: BalancerDefinition<unknown>): BalancerDefinition<unknown>['create'];
  placement?(definition: PlacementDefinition<unknown>, salt: Salt): PlacementDefinition<unknown>['create'];
  rebalancer?(definition: RebalancerDefinition<unknown>): RebalancerDefinition<unknown>['create'];
  host?(host: Host): Host;
  client?(client: StoreClient): StoreClient;
}

/** The cluster as one seed builds it, with its algorithms behind the tap. */
export function tapped(given: ClusterSpec, seed: number, tap: Tap = {}): ClusterSpec {
  const { cluster } = withSeededLayout({ cluster: given }, seed, tap.placement);
  const balancer = findAlgorithm('balancer', balancers, cluster.balancer.name);
  const rebalancer = findAlgorithm('rebalancer', rebalancers, cluster.rebalancer.name);
  return {
    ...cluster,
    ...(tap.balancer && { balancer: { ...cluster.balancer, name: builtBy(tap.balancer(balancer), balancer) } }),
    ...(tap.rebalancer && {
      rebalancer: { ...cluster.rebalancer, name: builtBy(tap.rebalancer(rebalancer), rebalancer) },
    }),
  };
}

/** The name of a shipped algorithm is reserved, and settings are compared by their JSON. */
function builtBy<Definition extends { readonly name: string; readonly create: unknown }>(
  create: Definition['create'],
  definition: Definition,
): Definition {
  return { ...definition, create, name: `tapped-${definition.name}`, toJSON: () => definition.name };
}
