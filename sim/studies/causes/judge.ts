import { harmBeyondObjective, type MeasuredHarm, type OmissionEffect } from '../../record/schema.ts';

/** A fault or traffic phase is a cause if it accounts for at least this share of the failed or slow requests. */
export const MIN_CAUSE_SHARE = 1 / 4;
/** A fault or traffic phase is harmless if it accounts for less than this share of the failed or slow requests. */
export const MAX_HARMLESS_SHARE = 0.1;
/**
 * A drop in harmed requests is significant from this many standard deviations of a Poisson count. Omitting any fault
 * shifts later events, so the count also varies by chance.
 */
const MIN_DEVIATIONS = 2;

export interface HarmReduction extends Pick<OmissionEffect, 'role'> {
  /** The reduction in harm, as a share of the original run's harm. */
  readonly share: number;
}

/**
 * Classifies the drop in failed or slow requests between two replays. The omitted fault or phase is a cause if the drop
 * is a large enough share of the original run's harm, and is statistically significant.
 *
 * @param isQuiet - Whether `to` is a run without faults. A drop to zero is then significant, however small.
 */
export function judgeHarmReduction(
  from: MeasuredHarm,
  to: MeasuredHarm,
  real: MeasuredHarm,
  isQuiet = false,
): HarmReduction {
  const share = (harmBeyondObjective(from) - harmBeyondObjective(to)) / harmBeyondObjective(real);
  if (share < MIN_CAUSE_SHARE) return { share, role: share < MAX_HARMLESS_SHARE ? 'harmless' : 'minor' };
  return { share, role: isBeyondChance(from, to, isQuiet) ? 'cause' : 'unproven' };
}

function isBeyondChance(from: MeasuredHarm, to: MeasuredHarm, isQuiet: boolean): boolean {
  if (from.noise !== undefined) return Math.abs((from.value ?? 0) - (to.value ?? 0)) >= from.noise;
  return (isQuiet && to.harmed === 0) || from.harmed - to.harmed >= MIN_DEVIATIONS * Math.sqrt(from.harmed + to.harmed);
}
