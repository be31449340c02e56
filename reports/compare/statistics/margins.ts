/** A difference whose whole interval is below this share is a tie. Any other may be large, hidden by too few seeds. */
export const TIE_MARGIN = 0.1;

/** The same for shares themselves: 99 % of requests answered and 99.9 % are not nearly the same. */
export const FRACTION_TIE_MARGIN = 0.001;

/** Latencies leave out failed requests, so a variant that is less available than its rival may be fast by failing. */
export function failsMoreRequests(availability: number, rivalAvailability: number): boolean {
  return rivalAvailability - availability > FRACTION_TIE_MARGIN;
}
