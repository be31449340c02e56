/**
 * Holm's step-down correction (Scandinavian Journal of Statistics 6, 1979): of many tests, the chance of any false
 * positive stays below the level that the corrected probabilities are held against, however the tests depend on each
 * other.
 *
 * @param probabilities of the single tests, in any order
 * @returns the corrected ones, in the same order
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
