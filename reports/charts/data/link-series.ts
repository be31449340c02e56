import type { ResourceRecord } from '../../../sim/record/schema.ts';

/** A link's utilisation in each bin, in whichever direction is busier there. */
export function linkUtilisationSeries(
  directions: readonly ResourceRecord[],
  bins: number,
  meansOf: (values: readonly number[]) => readonly (number | null)[],
): number[] {
  const means = directions.map(({ utilisation }) => meansOf(utilisation));
  return Array.from({ length: bins }, (_, bin) => Math.max(0, ...means.map((values) => values[bin] ?? 0)));
}
