import { type GradedStart, type MeasuredTrait, traitVerdictOf, worstStart } from '../../../reports/traits/grade.ts';
import type { ExaminedAlgorithm } from './study.ts';

/** A trait that an algorithm attempts and does not do well. */
export interface Weakness {
  readonly trait: MeasuredTrait;
  readonly start: GradedStart;
}

/**
 * The most serious come first: traits that every algorithm should have, then those that most others have. Among equals
 * the groups take turns, because one flaw often shows in many traits of a group.
 */
export function weaknessesOf(own: ExaminedAlgorithm, others: readonly ExaminedAlgorithm[]): Weakness[] {
  const weighed = own.traits.flatMap((trait, at) => {
    const start = worstStart(trait);
    if (start === undefined || start.grade === 'well' || traitVerdictOf(trait) === 'not attempted') return [];
    const better = others.filter(({ traits }) => traits[at] && traitVerdictOf(traits[at]) === 'well');
    const share = better.length / Math.max(1, others.length);
    const isOptional = trait.scale.isOptional || start.grade === 'fails';
    return { trait, start, weight: (start.grade === 'partly' ? 1 : 2) * (share + (isOptional ? 0.01 : 0.5)) };
  });
  return [...Map.groupBy(weighed, ({ trait, weight }) => `${trait.group} ${weight}`).values()]
    .flatMap((equals) => equals.map((each, turn) => ({ ...each, turn })))
    .sort((a, b) => b.weight - a.weight || a.turn - b.turn)
    .map(({ trait, start }) => ({ trait, start }));
}

/** The algorithm with the lowest value of a trait; undefined if none has a value. */
export function bestAt({ name }: MeasuredTrait, algorithms: readonly ExaminedAlgorithm[]) {
  const measured = algorithms.flatMap((algorithm) => {
    const trait = algorithm.traits.find((each) => each.name === name);
    const start = trait && worstStart(trait);
    return start?.value == null ? [] : { name: algorithm.name, value: start.value, grade: start.grade };
  });
  return measured.sort((a, b) => a.value - b.value)[0];
}

export interface GroupSummary {
  readonly title: string;
  readonly traits: readonly MeasuredTrait[];
  readonly isAttempted: boolean;
  /** How many of its traits gave a sample, and how many of those the algorithm does well. */
  readonly applying: number;
  readonly well: number;
}

export function groupsOf({ traits: all }: ExaminedAlgorithm): GroupSummary[] {
  return [...Map.groupBy(all, ({ group }) => group)].map(([title, traits]) => ({
    title,
    traits,
    isAttempted: traits.every(({ isAttempted }) => isAttempted),
    applying: traits.filter((trait) => traitVerdictOf(trait) !== 'does not apply').length,
    well: traits.filter((trait) => traitVerdictOf(trait) === 'well').length,
  }));
}
