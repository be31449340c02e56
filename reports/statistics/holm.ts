/**
 * Holm's step-down correction for multiple tests (Scandinavian Journal of Statistics 6, 1979). If the corrected
 * p-values are compared with a level, the chance of any false positive stays below that level, however the tests depend
 * on each other.
 *
 * @param probabilities the p-values of the single tests, in any order
 * @returns the corrected p-values, in the same order
 */
export function holmCorrection(probabilities: readonly number[]): readonly number[] {
  const order = probabilities.map((_, i) => i).sort((a, b) => (probabilities[a] ?? 1) - (probabilities[b] ?? 1));
  const corrected = new Array<number>(probabilities.length).fill(1);
  let least = 0;
  for (const [step, i] of order.entries()) {
    least = Math.max(least, Math.min(1, (probabilities.length - step) * (probabilities[i] ?? 1)));
    corrected[i] = least;
  }
  return corrected;
}
