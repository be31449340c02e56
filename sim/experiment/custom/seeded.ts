import type { Balancer, BalancerContext } from '../../algorithms/balancers/balancer.ts';
import type { Placement, PlacementNode, PlacementTable } from '../../algorithms/placements/placement.ts';
import type { Rebalancer } from '../../algorithms/rebalancers/rebalancer.ts';
import { type Ambient, placementAmbient, rebalancerAmbient, withAmbient } from './ambient.ts';

/** Gives custom algorithms the seeded randomness and virtual clock of a trial, but not a trial's contract checks. */

interface Factory<Input extends unknown[], Instance> {
  create(...input: Input): Instance;
}

export function seededBalancer<Definition extends Factory<[BalancerContext, never], Balancer>>(
  definition: Definition,
): Definition {
  const create = (context: BalancerContext, options: never) =>
    withAmbientMethods(
      withAmbient(context, () => definition.create(context, options)),
      () => context,
    );
  return { ...definition, create };
}

type PlacementInput = [nodes: readonly PlacementNode[], options: never, before?: PlacementTable];

export function seededPlacement<Definition extends Factory<PlacementInput, Placement>>(
  definition: Definition,
): Definition {
  const create = (...[nodes, options, before]: PlacementInput) =>
    withAmbientMethods(
      withAmbient(placementAmbient(nodes), () => definition.create(nodes, options, before)),
      (partition?: number) => placementAmbient(nodes, partition),
    );
  return { ...definition, create };
}

export function seededRebalancer<Definition extends Factory<[undefined, never], Rebalancer>>(
  definition: Definition,
): Definition {
  const create = (context: undefined, options: never) =>
    withAmbientMethods(
      withAmbient(rebalancerAmbient(), () => definition.create(context, options)),
      rebalancerAmbient,
    );
  return { ...definition, create };
}

/**
 * Wraps `inner` so that each method runs with the randomness and clock that `ambientFor` derives from its first
 * argument.
 */
function withAmbientMethods<Instance extends object, First>(
  inner: Instance,
  ambientFor: (first: First) => Ambient,
): Instance {
  if (typeof inner !== 'object' || inner === null) return inner;
  // A proxy may not replace the properties of a frozen target, so the target is an empty object that inherits from
  // `inner`.
  return new Proxy<Instance>(Object.create(inner), {
    get(_standIn, name) {
      const value: unknown = Reflect.get(inner, name);
      if (typeof value !== 'function') return value;
      return (...args: [First]) => withAmbient(ambientFor(args[0]), () => Reflect.apply(value, inner, args));
    },
  });
}
