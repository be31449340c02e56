import { holmCorrection } from '../../statistics/holm.ts';
import { figureDifference, isConstantDifference, type PairedDifference } from './paired.ts';

/** Chance that a verdict names any difference at all between variants that are equal. */
export const ALPHA = 0.05;

/**
 * The numbers of seeds at which `seeds: 'auto'` looks at the results, each with its share of the error. The shares add
 * up to 1, so the error holds wherever the race stops (alpha spending, by Boole's inequality).
 */
export const LOOKS = [
  { seeds: 2, share: 0.01 },
  { seeds: 4, share: 0.39 },
  { seeds: 6, share: 0.3 },
  { seeds: 10, share: 0.3 },
] as const;

/** A figure, and its values by variant, one a seed. */
export interface FigureSamples {
  readonly figure: string;
  valuesOf(variant: string): readonly (number | null)[];
}

/** Whether two variants differ beyond chance in a figure, whichever is named first. */
export type IsSignificant = (figure: string, one: string, other: string) => boolean;

/**
 * Tests many differences at a family-wise error rate of `error` (Holm).
 *
 * @param pairs - The pairs to test. Fewer pairs give each test more power.
 * @param isSequential - Whether the results decided how many seeds ran.
 */
export function testDifferences(
  figures: readonly FigureSamples[],
  pairs: readonly (readonly [one: string, other: string])[],
  error: number,
  isSequential: boolean,
): IsSignificant {
  const asked = figures.flatMap(({ figure, valuesOf }) =>
    pairs.flatMap(([one, other]) => {
      const difference = figureDifference(figure, valuesOf(one), valuesOf(other));
      // A test that has no difference on any seed cannot err, so it need not share the error (Tarone, Biometrics 46,
      // 1990).
      if (difference === null || difference.equal === difference.pairs) return [];
      const share = isSequential ? shareOfAlpha(difference) : 1;
      return [{ key: comparisonKey(figure, one, other), chance: difference.probability / share }];
    }),
  );
  const corrected = holmCorrection(asked.map(({ chance }) => chance));
  const sure = new Set(asked.filter((_, i) => (corrected[i] ?? 1) <= error).map(({ key }) => key));
  return (figure, one, other) =>
    sure.has(comparisonKey(figure, one, other)) || sure.has(comparisonKey(figure, other, one));
}

/**
 * A constant difference has only the sign test, which cannot decide at an earlier look. So it gets the whole error at
 * the last one; otherwise ten equal differences would rarely decide.
 */
function shareOfAlpha(difference: PairedDifference): number {
  if (difference.pairs === LOOKS.at(-1)?.seeds && isConstantDifference(difference)) return 1;
  return LOOKS.find(({ seeds }) => seeds >= difference.pairs)?.share ?? 0;
}

function comparisonKey(figure: string, one: string, other: string): string {
  return JSON.stringify([figure, one, other]);
}
