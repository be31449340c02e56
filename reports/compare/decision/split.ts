import { isMetAfterMoves, isMetOnEverySeed } from '../statistics/failures.ts';
import type { Scorecard } from '../statistics/scorecard.ts';

/** The variants that met all objectives on every seed, and those that missed one on every seed, by a plain count. */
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
  const missed = fitness.unfit.flatMap(({ variant, missed: figures }) => {
    const failedSeeds = own(variant).flatMap((slo) => (figures.includes(slo.figure) ? slo.failedSeeds : []));
    return seeds.every((seed) => failedSeeds.includes(seed)) ? variant : [];
  });
  return met.length > 0 && missed.length > 0 ? { met, missed } : null;
}
