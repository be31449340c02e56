import { itemAt, sumOf } from '../../base/collections.ts';

/** How the values of a trait are read. Lower is always better. */
export interface Scale {
  /** What the value is, to follow it: "12 % of the requests are misplaced". */
  readonly meaning: string;
  readonly unit: 'fraction' | 'ratio' | 'count';
  /** By how much a change may be worse. For a ratio, as a part of its value. */
  readonly allowance: number;
  /** Up to this value an algorithm does well. */
  readonly good: number;
  /** From this value on it does badly. */
  readonly poor: number;
  /** Algorithms may lack it by design. One that does badly does not have it, and so cannot lose it. */
  readonly isOptional?: true;
}

/** One node of a picture: its value, and the value to compare it with. */
export type Bar = readonly [label: string, value: number, ideal?: number];

/** What one run showed. */
export interface TraitResult {
  readonly value: number;
  /** What happened, as a sentence without a full stop. */
  readonly example: string;
  /** `mark` says what the second value of each bar is, if bars have one. */
  readonly picture: { readonly of: string; readonly mark?: string; readonly bars: readonly Bar[] };
}

/** A state in which runs begin. Every trait is measured from each start of its family, since one may hide a bug. */
export interface Start {
  /** The state's name, worded to follow the name of a trait: "a burst is spread on a new gateway". */
  readonly name: string;
  /** What is added to a node's position for the number in its name. */
  readonly firstNumber: number;
}

/** An algorithm with its options, and the state in which its runs begin. */
export interface Started<Create, From extends Start> {
  readonly create: Create;
  readonly start: From;
}

/** One measured behaviour of an algorithm. Names, keys, arrivals and draws of a run vary with its seed. */
export interface Trait<Subject> {
  /** Baselines and configurations refer to it by this name. */
  readonly name: string;
  readonly scale: Scale;
  /** Undefined if the run gave no sample, as when the trait is about moves and there were none. */
  measure(subject: Subject, seed: number): TraitResult | undefined;
}

export interface TraitGroup<Subject extends Started<unknown, Start>> {
  readonly title: string;
  /** Whether the algorithm reacts at all to what the group is about. Absent if every algorithm has to. */
  isAttempted?(create: Subject['create']): boolean;
  readonly traits: readonly Trait<Subject>[];
}

export function trait<Subject>(name: string, scale: Scale, measure: Trait<Subject>['measure']): Trait<Subject> {
  return { name, scale, measure };
}

export function optional(scale: Scale, poor = scale.poor): Scale {
  return { ...scale, poor, isOptional: true };
}

/** A run that several traits read. It is played once for each subject and seed. */
export function sharedRun<Subject extends object, Result>(play: (subject: Subject, seed: number) => Result) {
  const played = new WeakMap<Subject, Map<number, Result>>();
  return (subject: Subject, seed: number): Result => {
    const bySeed = played.get(subject) ?? new Map<number, Result>();
    const result = bySeed.get(seed) ?? play(subject, seed);
    played.set(subject, bySeed.set(seed, result));
    return result;
  };
}

/** Names nodes by their position. */
export type Naming = (position: number, seed: number) => string;

/** Names as people give them. A hash treats each kind differently. */
export const NAMINGS = {
  numbered: (position, seed) => `pool${seed}-node${position + 1}`,
  ports: (position, seed) => `10.0.${seed}.1:${9901 + position}`,
  long: (position, seed) => `object-store.cluster-${seed}.internal.example.org/disks/${position + 1}/data/current`,
} as const satisfies Record<string, Naming>;

/** From this position on, the second name of each naming has a digit more than the first: node99, node100. */
export const FIRST_OF_MIXED_LENGTHS = 98;

/** Pairs of names that run together when a number is put after or before them. Even positions have the short one. */
export const SIMILAR_NAMINGS: readonly Naming[] = [
  (position, seed) => `rack${seed}x${position >> 1}-node${position % 2 === 0 ? 1 : 11}`,
  (position, seed) => `${position % 2 === 0 ? 1 : 11}.${seed}.0.${position >> 1}`,
];

export function times<T>(count: number, make: (position: number) => T): T[] {
  // Runs call this for each request, and `Array.from` is several times slower.
  const items: T[] = [];
  for (let position = 0; position < count; position++) items.push(make(position));
  return items;
}

export function equalWeights(count: number): number[] {
  return times(count, () => 1);
}

/** Turns a list by the seed, so that a liking for some position cannot pass for a trait. */
export function rotated<T>(items: readonly T[], seed: number): T[] {
  return times(items.length, (position) => itemAt(items, (position + seed) % items.length));
}

/** The first item with the highest score. @throws RangeError if there is none */
export function highest<T>(items: readonly T[], score: (item: T) => number): T {
  return items.reduce((best, item) => (score(item) > score(best) ? item : best), itemAt(items, 0));
}

/** The mean value of several results, with the example and the picture of the worst. */
export function averaged(results: readonly TraitResult[]): TraitResult {
  return { ...highest(results, ({ value }) => value), value: sumOf(results, ({ value }) => value) / results.length };
}
