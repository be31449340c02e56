import { isMetAfterMoves, isMetOnEverySeed } from '../statistics/failures.ts';
import { UNDONE_JOB_REASONS } from '../statistics/requirements.ts';
import type { Scorecard } from '../statistics/scorecard.ts';

/** The variants that met all objectives on every seed, and those that always missed one or left the job undone. */
export interface SloPassFailGroups {
  readonly met: readonly string[];
  readonly missed: readonly string[];
}

/**
 * Splits variants into those that always met and always missed the objectives; null if either group is empty. A variant
 * that stopped early is in neither.
 */
export function groupBySloResult({ fitness, slos, seeds, dropped }: Scorecard): SloPassFailGroups | null {
  const own = (variant: string) => slos.filter((slo) => slo.variant === variant);
  const met = fitness.fit.filter(
    (variant) =>
      !dropped.includes(variant) && own(variant).every((slo) => isMetOnEverySeed(slo) || isMetAfterMoves(slo)),
  );
  const missed = fitness.unfit.flatMap(({ variant, missed: figures, why, failedShare }) => {
    if (UNDONE_JOB_REASONS.includes(why)) return failedShare === 1 && !dropped.includes(variant) ? variant : [];
    const failedSeeds = own(variant).flatMap((slo) => (figures.includes(slo.figure) ? slo.failedSeeds : []));
    return seeds.every((seed) => failedSeeds.includes(seed)) ? variant : [];
  });
  return met.length > 0 && missed.length > 0 ? { met, missed } : null;
}
