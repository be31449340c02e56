import { findAlgorithm } from '../../algorithms/algorithm.ts';
import type { BalancerDefinition } from '../../algorithms/balancers/balancer.ts';
import { balancers } from '../../algorithms/balancers/registry.ts';
import type { PlacementDefinition } from '../../algorithms/placements/placement.ts';
import type { RebalancerDefinition } from '../../algorithms/rebalancers/rebalancer.ts';
import { rebalancers } from '../../algorithms/rebalancers/registry.ts';
import type { Host } from '../../host.ts';
import type { StoreClient } from '../../store/client/client.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { type PlacementSalt, withSaltedPlacement } from './seeded-layout.ts';

/**
 * Wrappers with which an observer sees the calls to a cluster's algorithms, hosts and clients. A wrapper must behave
 * exactly like the part that it wraps.
 */
export interface ClusterInterceptors {
  balancer?(definition: BalancerDefinition<unknown>): BalancerDefinition<unknown>['create'];
  placement?(definition: PlacementDefinition<unknown>, salt: PlacementSalt): PlacementDefinition<unknown>['create'];
  rebalancer?(definition: RebalancerDefinition<unknown>): RebalancerDefinition<unknown>['create'];
  host?(host: Host): Host;
  client?(client: StoreClient): StoreClient;
}

/** Returns the cluster's specification with the placement salted for one seed, and the algorithms wrapped by `tap`. */
export function instrumentedClusterSpec(
  spec: ClusterSpec,
  seed: number,
  interceptors: ClusterInterceptors = {},
): ClusterSpec {
  const { cluster } = withSaltedPlacement({ cluster: spec }, seed, interceptors.placement);
  const balancer = findAlgorithm('balancer', balancers, cluster.balancer.name);
  const rebalancer = findAlgorithm('rebalancer', rebalancers, cluster.rebalancer.name);
  return {
    ...cluster,
    ...(interceptors.balancer && {
      balancer: { ...cluster.balancer, name: withCreate(interceptors.balancer(balancer), balancer) },
    }),
    ...(interceptors.rebalancer && {
      rebalancer: { ...cluster.rebalancer, name: withCreate(interceptors.rebalancer(rebalancer), rebalancer) },
    }),
  };
}

/**
 * Copies an algorithm's definition with another `create`. The copy needs a new name, since shipped names are reserved,
 * but serialises as the original, since settings are compared as JSON.
 */
function withCreate<Definition extends { readonly name: string; readonly create: unknown }>(
  create: Definition['create'],
  definition: Definition,
): Definition {
  return { ...definition, create, name: `tapped-${definition.name}`, toJSON: () => definition.name };
}
