import { type EntryEffect, excessHarm, type MeasuredHarm } from '../../record/schema.ts';

/** An entry is a cause if it accounts for this share of the harm. */
export const CAUSE_SHARE = 1 / 4;
/** An entry that accounts for less than this share is harmless. */
export const HARMLESS_SHARE = 0.1;
/** Muting anything shifts later events, so a count must fall by this many standard deviations of a Poisson count. */
const MIN_DEVIATIONS = 2;

export interface Fall extends Pick<EntryEffect, 'role'> {
  /** The fall as a share of the real run's harm. */
  readonly share: number;
}

/**
 * A fall of the harm shows a cause if it has a cause's share, and is more than chance would explain.
 *
 * @param isQuiet - Whether the lower count is of a run without faults. Zero is then no luck, however small the harm.
 */
export function judgeFall(from: MeasuredHarm, to: MeasuredHarm, real: MeasuredHarm, isQuiet = false): Fall {
  const share = (excessHarm(from) - excessHarm(to)) / excessHarm(real);
  if (share < CAUSE_SHARE) return { share, role: share < HARMLESS_SHARE ? 'harmless' : 'minor' };
  const noise = MIN_DEVIATIONS * Math.sqrt(from.harmed + to.harmed);
  const isBeyondChance = (isQuiet && to.harmed === 0) || from.harmed - to.harmed >= noise;
  return { share, role: isBeyondChance ? 'cause' : 'unproven' };
}
