/** The search for the heaviest load at which one run meets its objectives. */

/** Neighbouring levels differ by this factor. Fixed levels let variants share arrivals, and repeated searches share cached trials. */
export const STEP = 1.05;

/** Levels from `least` to `most`, ascending: whole numbers of at most three significant digits. */
export function levelsBetween(least: number, most: number): readonly number[] {
  const levels = new Set([Math.ceil(least)]);
  for (let level = 1; level <= most; level *= STEP) {
    const round = Math.round(Number(level.toPrecision(3)));
    if (round > least) levels.add(round);
  }
  return [...levels];
}

/** The last level that met the objectives and the first that did not. Either is missing at its end of the levels. */
export interface Bracket<Probe> {
  readonly met: Probe | undefined;
  readonly missed: Probe | undefined;
}

/**
 * Gallops from the level nearest to a guess until the outcome changes, then bisects.
 *
 * @param levels - Rates or numbers of nodes, the easiest first.
 */
export async function findLimit<Probe extends { readonly isMet: boolean }>(
  levels: readonly number[],
  guess: number,
  probe: (level: number) => Promise<Probe>,
): Promise<Bracket<Probe>> {
  const distances = levels.map((level) => Math.abs(level - guess));
  let met: Probe | undefined;
  let missed: Probe | undefined;
  let [low, high] = [-1, levels.length];
  for (let at = distances.indexOf(Math.min(...distances)), stride = 2; high - low > 1; stride *= 2) {
    const found = await probe(levels[at] ?? guess);
    if (found.isMet) [low, met] = [at, found];
    else [high, missed] = [at, found];
    if (missed === undefined) at = Math.min(low + stride, high - 1);
    else if (met === undefined) at = Math.max(high - stride, 0);
    else at = (low + high) >> 1;
  }
  return { met, missed };
}
