import { meanOf } from '../../sim/collections.ts';

/** A trait's value on each seed, lower being better; null if the algorithm failed in its run. */
export type TraitValues = readonly number[] | null;

export interface MeasuredTrait {
  readonly name: string;
  readonly scale: {
    readonly meaning: string;
    readonly unit: 'fraction' | 'ratio' | 'count';
    readonly allowance: number;
    readonly good: number;
    readonly poor: number;
    readonly isOptional?: true;
  };
  readonly values: TraitValues;
  /** Describes the algorithm's behaviour on a typical seed, or how the algorithm failed. */
  readonly example: string;
}

export type Grade = 'well' | 'partly' | 'badly' | 'fails';

export function gradeOf({ scale, values }: Pick<MeasuredTrait, 'scale' | 'values'>): Grade {
  const mean = meanOf(values ?? []);
  if (mean === null) return 'fails';
  return mean <= scale.good ? 'well' : mean < scale.poor ? 'partly' : 'badly';
}
