/** The search for the heaviest load at which one run meets its objectives. */

/**
 * Neighbouring search levels differ by this factor. With a fixed grid of levels, variants share their generated
 * traffic, and repeated searches share cached trials.
 */
export const LEVEL_RATIO = 1.05;

/** The search levels from `least` to `most`, ascending: whole numbers of at most three significant digits. */
export function levelsBetween(least: number, most: number): readonly number[] {
  const levels = new Set([Math.ceil(least)]);
  for (let level = 1; level <= most; level *= LEVEL_RATIO) {
    const round = Math.round(Number(level.toPrecision(3)));
    if (round > least) levels.add(round);
  }
  return [...levels];
}

/**
 * The last probe that met the objectives and the first that missed them. One is undefined if the limit lies outside the
 * search range.
 */
export interface Bracket<Probe> {
  readonly met: Probe | undefined;
  readonly missed: Probe | undefined;
}

export interface SearchHints<Probe> {
  /** The search stops when the passing and the failing probe are at most this many levels apart. */
  readonly width?: number;
  /** The result of an earlier, coarser search, which this search refines. */
  readonly known?: Bracket<Probe> | undefined;
  /** Predicts the limit from the probes so far, so that the next probe lands near it. */
  readonly predict?: ((probes: readonly Probe[]) => number | undefined) | undefined;
}

/** A prediction may be wrong, so the search follows only a few predictions, and jumps only a few levels for each. */
const MAX_PREDICTED_PROBES = 4;
const MAX_PREDICTED_STRIDE = 8;

/**
 * Finds the level at which the objectives begin to fail: steps away from a first guess in growing strides until the
 * outcome changes, then bisects.
 *
 * @param levels - Rates or node counts, easiest first.
 */
export async function findLimit<Probe extends { readonly level: number; readonly isMet: boolean }>(
  levels: readonly number[],
  guess: number,
  probe: (level: number) => Promise<Probe>,
  { width = 1, known, predict: aim }: SearchHints<Probe> = {},
): Promise<Bracket<Probe>> {
  const probes: Probe[] = [];
  let met = known?.met;
  let missed = known?.missed;
  let low = met === undefined ? -1 : levels.indexOf(met.level);
  let high = missed === undefined ? levels.length : levels.indexOf(missed.level);
  let at = known === undefined ? nearestLevelIndex(levels, guess) : (low + high) >> 1;
  let stride = width;
  while (high - low > (met && missed ? width : 1)) {
    const found = await probe(levels[at] ?? guess);
    if (found.isMet) [low, met] = [at, found];
    else [high, missed] = [at, found];
    probes.push(found);
    const aimed = probes.length <= MAX_PREDICTED_PROBES ? aim?.(probes) : undefined;
    const wanted = aimed === undefined ? undefined : nearestLevelIndex(levels, aimed);
    if (met && missed) at = wanted ?? (low + high) >> 1;
    else {
      const way = found.isMet ? 1 : -1;
      at += way * (wanted === undefined ? stride : clamp(way * (wanted - at), width, MAX_PREDICTED_STRIDE));
      if (wanted === undefined) stride *= 2;
    }
    at = clamp(at, low + 1, high - 1);
  }
  return { met, missed };
}

function nearestLevelIndex(levels: readonly number[], wanted: number): number {
  const distances = levels.map((level) => Math.abs(level - wanted));
  return distances.indexOf(Math.min(...distances));
}

function clamp(value: number, least: number, most: number): number {
  return Math.min(most, Math.max(least, value));
}

/** The two levels between which the worst seed's limit lies. A bound is null while it is unknown. */
export interface LimitRange {
  readonly met: number | null;
  readonly missed: number | null;
}

/** Narrows the brackets of all seeds to the range of the worst seed. `levels` must be sorted easiest first. */
export function worstSeedRange(
  brackets: readonly Bracket<{ readonly level: number }>[],
  levels: readonly number[],
): LimitRange {
  const easiest = (side: keyof LimitRange) =>
    levels.find((level) => brackets.some((each) => each[side]?.level === level));
  const met = easiest('met');
  const missed = easiest('missed');
  // A new seed may fail at a level that all earlier seeds passed.
  const isRefuted = met !== undefined && missed !== undefined && levels.indexOf(missed) <= levels.indexOf(met);
  return { met: isRefuted ? null : (met ?? null), missed: missed ?? null };
}
