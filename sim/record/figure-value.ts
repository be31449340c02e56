import { roundNullable } from './round.ts';
import type { Figure } from './schema.ts';

/**
 * A run's measurement of a figure: an exact value, a lower bound, or no value. Bounds and missing values carry a
 * reason.
 */
export type FigureValue = Omit<Figure, 'label' | 'unit' | 'better'>;

export const ONGOING_LOWER_BOUND_REASON = 'it went on when the traffic ended';

/** Combines a figure's definition and value into the form that a record stores. */
export function toStoredFigure(
  { label, unit, better }: Pick<Figure, 'label' | 'unit' | 'better'>,
  figureValue: FigureValue,
): Figure {
  return { label, unit, better, ...figureValue };
}

export function exact(value: number): FigureValue {
  return { value: roundNullable(value) };
}

/** Marks the value as a lower bound if `why` gives a reason. Without a reason the value is exact. */
export function exactOrLowerBound(value: number, why: string | undefined): FigureValue {
  return why === undefined ? exact(value) : { ...exact(value), atLeast: true, why };
}

export function absent(why: string): FigureValue {
  return { value: null, why };
}

/** No value, because what the figure measures never happened. Unlike a missing sample, this fails no objective. */
export function nothingToMeasure(why: string): FigureValue {
  return { ...absent(why), hadNothingToMeasure: true };
}

export function exactOrAbsent(value: number | null | undefined, whyAbsent: string): FigureValue {
  return value === null || value === undefined ? absent(whyAbsent) : exact(value);
}
