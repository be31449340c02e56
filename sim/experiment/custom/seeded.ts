import type { Balancer, BalancerContext } from '../../algorithms/balancers/balancer.ts';
import type { Placement, PlacementNode, PlacementTable } from '../../algorithms/placements/placement.ts';
import type { Rebalancer } from '../../algorithms/rebalancers/rebalancer.ts';
import {
  type DeterministicGlobals,
  placementGlobals,
  rebalancerGlobals,
  withGlobals,
} from './deterministic-globals.ts';

/** Gives custom algorithms the seeded randomness and virtual clock of a trial, but not a trial's contract checks. */

interface Factory<Input extends unknown[], Instance> {
  create(...input: Input): Instance;
}

export function seededBalancer<Definition extends Factory<[BalancerContext, never], Balancer>>(
  definition: Definition,
): Definition {
  const create = (context: BalancerContext, options: never) =>
    withGlobalsInMethods(
      withGlobals(context, () => definition.create(context, options)),
      () => context,
    );
  return { ...definition, create };
}

type PlacementInput = [nodes: readonly PlacementNode[], options: never, before?: PlacementTable];

export function seededPlacement<Definition extends Factory<PlacementInput, Placement>>(
  definition: Definition,
): Definition {
  const create = (...[nodes, options, before]: PlacementInput) =>
    withGlobalsInMethods(
      withGlobals(placementGlobals(nodes), () => definition.create(nodes, options, before)),
      (partition?: number) => placementGlobals(nodes, partition),
    );
  return { ...definition, create };
}

export function seededRebalancer<Definition extends Factory<[undefined, never], Rebalancer>>(
  definition: Definition,
): Definition {
  const create = (context: undefined, options: never) =>
    withGlobalsInMethods(
      withGlobals(rebalancerGlobals(), () => definition.create(context, options)),
      rebalancerGlobals,
    );
  return { ...definition, create };
}

/**
 * Wraps `inner` so that each method runs with the randomness and clock that `globalsFor` derives from its first
 * argument.
 */
function withGlobalsInMethods<Instance extends object, First>(
  inner: Instance,
  globalsFor: (first: First) => DeterministicGlobals,
): Instance {
  if (typeof inner !== 'object' || inner === null) return inner;
  // A proxy may not replace the properties of a frozen target, so the target is an empty object that inherits from
  // `inner`.
  return new Proxy<Instance>(Object.create(inner), {
    get(_standIn, name) {
      const value: unknown = Reflect.get(inner, name);
      if (typeof value !== 'function') return value;
      return (...args: [First]) => withGlobals(globalsFor(args[0]), () => Reflect.apply(value, inner, args));
    },
  });
}
