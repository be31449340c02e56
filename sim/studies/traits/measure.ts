import type { MeasuredTrait } from '../../../reports/traits/grade.ts';
import { findAlgorithm, parseOptions } from '../../algorithms/algorithm.ts';
import type { BalancerDefinition } from '../../algorithms/balancers/balancer.ts';
import { balancers } from '../../algorithms/balancers/registry.ts';
import { BALANCER_TRAITS } from '../../algorithms/balancers/traits/all.ts';
import type { BalancerSubject } from '../../algorithms/balancers/traits/pool.ts';
import type { PlacementDefinition } from '../../algorithms/placements/placement.ts';
import { createPlacement } from '../../algorithms/placements/registry.ts';
import { PLACEMENT_TRAITS } from '../../algorithms/placements/traits/all.ts';
import type { PlacementSubject } from '../../algorithms/placements/traits/layout.ts';
import type { RebalancerDefinition } from '../../algorithms/rebalancers/rebalancer.ts';
import { createRebalancer } from '../../algorithms/rebalancers/registry.ts';
import { REBALANCER_TRAITS } from '../../algorithms/rebalancers/traits/all.ts';
import type { RebalancerSubject } from '../../algorithms/rebalancers/traits/course.ts';
import { highest, type Reading, type Trait, type TraitGroup, times, total } from '../../algorithms/traits/trait.ts';
import type { Family } from '../../experiment/scenario.ts';
import { messageOf } from '../../experiment/user-error.ts';

/** Raise this version when a trait's run or scale changes, so that the gate never compares incompatible values. */
export const TRAITS_VERSION = 1;

export const SEEDS = 8;

export const TRAITS = { balancer: BALANCER_TRAITS, placement: PLACEMENT_TRAITS, rebalancer: REBALANCER_TRAITS };

/** An algorithm as a scenario chooses it: a shipped algorithm's name or a custom definition, with its options. */
export interface Choice {
  readonly name: string | object;
  readonly options?: unknown;
}

export interface ExaminedTrait extends MeasuredTrait {
  readonly group: string;
  /** The picture from the seed whose value is nearest to the mean. Absent if the run failed. */
  readonly picture?: Reading['picture'];
}

export function balancerOf({ name, options }: Choice): BalancerSubject {
  const definition = findAlgorithm('balancer', balancers, name as string | BalancerDefinition<unknown>);
  const parsed = parseOptions('balancer', definition, options);
  return (context) => definition.create(context, parsed);
}

export function placementOf({ name, options }: Choice): PlacementSubject {
  return (nodes, before) => createPlacement(name as string | PlacementDefinition<unknown>, options, nodes, before);
}

export function rebalancerOf({ name, options }: Choice): RebalancerSubject {
  return () => createRebalancer(name as string | RebalancerDefinition<unknown>, options);
}

/** Returns one measuring function for each trait of the family, in order. An algorithm that throws fails the trait. */
export function measurementsOf(family: Family, choice: Choice, firstSeed = 1): (() => ExaminedTrait)[] {
  const bound = <Subject>(groups: readonly TraitGroup<Subject>[], subject: Subject) =>
    groups.flatMap(({ title, traits }) => traits.map((trait) => () => measureTrait(title, trait, subject, firstSeed)));
  if (family === 'balancer') return bound(BALANCER_TRAITS, balancerOf(choice));
  if (family === 'placement') return bound(PLACEMENT_TRAITS, placementOf(choice));
  return bound(REBALANCER_TRAITS, rebalancerOf(choice));
}

/** Returns every trait of the family, marked as failed. */
export function failedTraits(family: Family, failure = ''): ExaminedTrait[] {
  return TRAITS[family].flatMap(({ title, traits }) => traits.map((trait) => failedTrait(title, trait, failure)));
}

function failedTrait(group: string, { name, scale }: Omit<Trait<never>, 'measure'>, failure: string): ExaminedTrait {
  return { name, group, scale, values: null, example: failure };
}

function measureTrait<Subject>(
  group: string,
  trait: Trait<Subject>,
  subject: Subject,
  firstSeed: number,
): ExaminedTrait {
  try {
    const readings = times(SEEDS, (i) => trait.measure(subject, firstSeed + i));
    const mean = total(readings, ({ value }) => value) / SEEDS;
    const { example, picture } = highest(readings, ({ value }) => -Math.abs(value - mean));
    const values = readings.map(({ value }) => roundToFourDecimals(value));
    return { name: trait.name, group, scale: trait.scale, values, example, picture };
  } catch (error) {
    return failedTrait(group, trait, messageOf(error).replace(/\n.*/s, ''));
  }
}

/** Values are rounded to keep baseline files short. */
function roundToFourDecimals(value: number): number {
  return Math.round(1e4 * value) / 1e4;
}
