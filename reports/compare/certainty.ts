import { holm } from '../statistics/holm.ts';
import { pairedDifference } from './paired.ts';

/** Chance that a verdict names any difference at all between variants that are equal. */
export const ERROR = 0.05;

/**
 * The numbers of seeds at which `seeds: 'auto'` looks at the results, each with its share of the error. The shares add up to 1, so the
 * error holds wherever the race stops (alpha spending, by Boole's inequality).
 */
export const LOOKS = [
  { seeds: 2, share: 0.01 },
  { seeds: 4, share: 0.39 },
  { seeds: 6, share: 0.3 },
  { seeds: 10, share: 0.3 },
] as const;

/** A figure, and its values by variant, one a seed. */
export interface Measured {
  readonly figure: string;
  valuesOf(variant: string): readonly (number | null)[];
}

/** Whether two variants differ beyond chance in a figure, whichever is named first. */
export type AreApart = (figure: string, one: string, other: string) => boolean;

/**
 * Tests many differences at a family-wise error rate of `error` (Holm).
 *
 * @param pairs - The pairs to test. Fewer pairs give each test more power.
 * @param isSequential - Whether the results decided how many seeds ran.
 */
export function apartBeyondChance(
  figures: readonly Measured[],
  pairs: readonly (readonly [one: string, other: string])[],
  error: number,
  isSequential: boolean,
): AreApart {
  const shareAt = (seeds: number) => (isSequential ? (LOOKS.find((look) => look.seeds >= seeds)?.share ?? 0) : 1);
  const asked = figures.flatMap(({ figure, valuesOf }) =>
    pairs.flatMap(([one, other]) => {
      const difference = pairedDifference(valuesOf(one), valuesOf(other));
      // A test that has no difference on any seed cannot err, so it need not share the error (Tarone, Biometrics 46, 1990).
      return difference === null || difference.equal === difference.pairs
        ? []
        : [{ key: keyOf(figure, one, other), chance: difference.probability / shareAt(difference.pairs) }];
    }),
  );
  const corrected = holm(asked.map(({ chance }) => chance));
  const sure = new Set(asked.filter((_, i) => (corrected[i] ?? 1) <= error).map(({ key }) => key));
  return (figure, one, other) => sure.has(keyOf(figure, one, other)) || sure.has(keyOf(figure, other, one));
}

function keyOf(figure: string, one: string, other: string): string {
  return JSON.stringify([figure, one, other]);
}
