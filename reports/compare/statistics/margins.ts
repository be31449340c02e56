import type { Figure } from '../../../sim/record/schema.ts';

/**
 * Two variants tie if the whole interval of their relative difference is within this margin. A wider interval may hide
 * a large difference behind too few seeds.
 */
export const TIE_MARGIN = 0.1;

/** A difference counts as large if one value is at least this many times the other. */
export const MIN_LARGE_RATIO = 1.5;

/** The absolute tie margin for fractions such as availability, where 99 % and 99.9 % are far apart. */
export const FRACTION_TIE_MARGIN = 0.001;

/** Latencies leave out failed requests, so a variant that is less available than its rival may be fast by failing. */
export function failsMoreRequests(availability: number, rivalAvailability: number): boolean {
  return rivalAvailability - availability > FRACTION_TIE_MARGIN;
}

/** Paired seeds can prove a difference that nobody would notice. Up to this share of the tie margin, it is no win. */
export const NEGLIGIBLE_SHARE_OF_TIE_MARGIN = 0.2;

/** The largest difference from `reference` that still counts as a tie, in the figure's unit. */
export function tieMargin(unit: Figure['unit'], reference: number): number {
  return unit === 'fraction' ? FRACTION_TIE_MARGIN : TIE_MARGIN * Math.abs(reference);
}
