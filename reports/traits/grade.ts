import { meanOf } from '../../sim/base/collections.ts';

/** A trait's value on each seed that gave a sample, lower being better; null if the algorithm failed in its run. */
export type TraitValues = readonly number[] | null;

export interface TraitScale {
  readonly meaning: string;
  readonly unit: 'fraction' | 'ratio' | 'count';
  readonly allowance: number;
  readonly good: number;
  readonly poor: number;
  readonly isOptional?: true;
}

/** What the runs of a trait showed from one start. */
export interface MeasuredStart {
  readonly name: string;
  readonly values: TraitValues;
  /** Describes the algorithm's behaviour on a typical seed, or how the algorithm failed. */
  readonly example: string;
  /** The picture of that seed. Absent if the run failed. */
  readonly picture?: {
    readonly of: string;
    readonly mark?: string;
    readonly bars: readonly (readonly [label: string, value: number, marked?: number])[];
  };
}

export interface MeasuredTrait {
  readonly name: string;
  readonly group: string;
  /** False if the algorithm decides the same with and without what the group is about, such as weights. */
  readonly isAttempted: boolean;
  readonly scale: TraitScale;
  readonly starts: readonly MeasuredStart[];
}

/** From best to worst. */
export const GRADES = ['well', 'partly', 'badly', 'fails'] as const;
export type Grade = (typeof GRADES)[number];

/** The verdict on a trait in the terminal and on the page. `--json` has its grade. */
export type TraitVerdict = Grade | 'not attempted' | 'does not apply';

export interface GradedStart extends MeasuredStart {
  /** The mean over the seeds; null if the run failed. */
  readonly value: number | null;
  readonly grade: Grade;
}

/** Undefined if no seed gave a sample. */
export function gradeOf({ good, poor }: TraitScale, values: TraitValues): Grade | undefined {
  if (values === null) return 'fails';
  const mean = meanOf(values);
  if (mean === null) return undefined;
  return mean <= good ? 'well' : mean < poor ? 'partly' : 'badly';
}

/** The starts that gave a sample or failed. */
export function gradedStarts({ scale, starts }: MeasuredTrait): GradedStart[] {
  return starts.flatMap((start) => {
    const grade = gradeOf(scale, start.values);
    return grade === undefined ? [] : { ...start, grade, value: meanOf(start.values ?? []) };
  });
}

/** The start that gives a trait its value and its grade; undefined if none gave a sample. */
export function worstStart(trait: MeasuredTrait): GradedStart | undefined {
  return gradedStarts(trait).sort((a, b) => (b.value ?? Number.MAX_VALUE) - (a.value ?? Number.MAX_VALUE))[0];
}

export function traitVerdictOf(trait: MeasuredTrait): TraitVerdict {
  const grade = worstStart(trait)?.grade;
  if (grade === undefined) return 'does not apply';
  return !trait.isAttempted && (grade === 'partly' || grade === 'badly') ? 'not attempted' : grade;
}
