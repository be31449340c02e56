/** Two-sided 95 % quantile of the standard normal distribution. */
const Z_95 = 1.959964;

/**
 * The 95 % Wilson interval of a probability, from `hits` in `trials` independent trials (E. B. Wilson, "Probable
 * inference, the law of succession, and statistical inference", JASA 22, 1927). It is also valid for no hits or all
 * hits.
 *
 * @param trials at least one
 */
export function wilsonInterval(hits: number, trials: number): [low: number, high: number] {
  if (!(trials >= 1 && hits >= 0 && hits <= trials))
    throw new RangeError(`hits of trials: found ${hits} of ${trials}, must be 0 to all of at least one`);
  const share = hits / trials;
  const weight = 1 + (Z_95 * Z_95) / trials;
  const centre = (share + (Z_95 * Z_95) / (2 * trials)) / weight;
  const half = (Z_95 * Math.sqrt((share * (1 - share)) / trials + (Z_95 * Z_95) / (4 * trials * trials))) / weight;
  // Rounding must not move an end away from 0 or 1.
  return [hits === 0 ? 0 : centre - half, hits === trials ? 1 : centre + half];
}
