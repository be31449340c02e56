import { roundNullable } from './round.ts';
import type { Figure } from './schema.ts';

/** What a run measured for a figure: an exact value, a lower bound, or none. The last two say why. */
export type Reading = Omit<Figure, 'label' | 'unit' | 'better'>;

export function exact(value: number): Reading {
  return { value: roundNullable(value) };
}

/** A lower bound if there is a reason for one, and else exact. */
export function exactOrLowerBound(value: number, why: string | undefined): Reading {
  return why === undefined ? exact(value) : { ...exact(value), atLeast: true, why };
}

export function absent(why: string): Reading {
  return { value: null, why };
}

export function exactOrAbsent(value: number | null | undefined, whyAbsent: string): Reading {
  return value === null || value === undefined ? absent(whyAbsent) : exact(value);
}
