import type { MeasuredStart, MeasuredTrait } from '../../../reports/traits/grade.ts';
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
import {
  highest,
  type Start,
  type Started,
  type Trait,
  type TraitGroup,
  times,
} from '../../algorithms/traits/trait.ts';
import { sumOf } from '../../base/collections.ts';
import { messageOf } from '../../base/errors.ts';
import type { Family } from '../../experiment/schema/scenario-schema.ts';

/**
 * Raise this version when a trait's run or scale changes, so that the gate never compares incompatible values. A new
 * trait keeps it: the gate shows that trait as new, and goes on judging the others.
 */
export const TRAITS_VERSION = 3;

export const SEEDS = 8;

const TRAITS = { balancer: BALANCER_TRAITS, placement: PLACEMENT_TRAITS, rebalancer: REBALANCER_TRAITS };

/** An algorithm as a scenario chooses it: a shipped algorithm's name or a custom definition, with its options. */
export interface Choice {
  readonly name: string | object;
  readonly options?: unknown;
}

export function balancerOf({ name, options }: Choice): BalancerSubject['create'] {
  const definition = findAlgorithm('balancer', balancers, name as string | BalancerDefinition<unknown>);
  const parsed = parseOptions('balancer', definition, options);
  return (context) => definition.create(context, parsed);
}

export function placementOf({ name, options }: Choice): PlacementSubject['create'] {
  return (nodes, before) => createPlacement(name as string | PlacementDefinition<unknown>, options, nodes, before);
}

export function rebalancerOf({ name, options }: Choice): RebalancerSubject['create'] {
  return () => createRebalancer(name as string | RebalancerDefinition<unknown>, options);
}

/** Returns one measuring function for each trait of the family, in order. An algorithm that throws fails that start. */
export function measurementsOf(family: Family, choice: Choice, firstSeed = 1): (() => MeasuredTrait)[] {
  if (family === 'balancer') return measurementsFor(BALANCER_TRAITS, balancerOf(choice), firstSeed);
  if (family === 'placement') return measurementsFor(PLACEMENT_TRAITS, placementOf(choice), firstSeed);
  return measurementsFor(REBALANCER_TRAITS, rebalancerOf(choice), firstSeed);
}

/** Returns every trait of the family, marked as failed. */
export function failedTraits(family: Family, failure = ''): MeasuredTrait[] {
  const starts = TRAITS[family].starts.map(({ name }) => ({ name, values: null, example: failure }));
  return TRAITS[family].groups.flatMap(({ title, traits }) =>
    traits.map(({ name, scale }) => ({ name, group: title, isAttempted: true, scale, starts })),
  );
}

function measurementsFor<Create, From extends Start>(
  family: { readonly starts: readonly From[]; readonly groups: readonly TraitGroup<Started<Create, From>>[] },
  create: Create,
  firstSeed: number,
): (() => MeasuredTrait)[] {
  const subjects = family.starts.map((start) => ({ create, start }));
  return family.groups.flatMap((group) => {
    let isAttempted: boolean | undefined;
    return group.traits.map((trait) => () => {
      isAttempted ??= attempts(group, create);
      const starts = subjects.map((subject) => measureStart(trait, subject, firstSeed));
      return { name: trait.name, group: group.title, isAttempted, scale: trait.scale, starts };
    });
  });
}

function attempts<Create, From extends Start>(group: TraitGroup<Started<Create, From>>, create: Create): boolean {
  try {
    return group.isAttempted?.(create) ?? true;
  } catch {
    // The group's traits report the failure.
    return true;
  }
}

function measureStart<Subject extends Started<unknown, Start>>(
  trait: Trait<Subject>,
  subject: Subject,
  firstSeed: number,
): MeasuredStart {
  const { name } = subject.start;
  try {
    const results = times(SEEDS, (i) => trait.measure(subject, firstSeed + i)).filter((each) => each !== undefined);
    if (results.length === 0) return { name, values: [], example: '' };
    const mean = sumOf(results, ({ value }) => value) / results.length;
    const { example, picture } = highest(results, ({ value }) => -Math.abs(value - mean));
    return { name, values: results.map(({ value }) => roundToFourDecimals(value)), example, picture };
  } catch (error) {
    return { name, values: null, example: messageOf(error).replace(/\n.*/s, '') };
  }
}

/** Values are rounded to keep baseline files short. */
function roundToFourDecimals(value: number): number {
  return Math.round(1e4 * value) / 1e4;
}
