import { TRIAL_ACTIVITIES, type TrialActivity } from '../observation/activity.ts';

/** How far a running trial is. */
export interface TrialProgress {
  readonly variant: string;
  readonly seed: number;
  readonly activity: TrialActivity;
  /** How much of the activity is done; 0 if its length is not known. */
  readonly percent: number;
}

/**
 * Shared memory in which a worker writes its trial's progress and the main thread polls it, so a trial needs no clock.
 * Activity and percent are packed into one word, so that they are read consistently.
 */
export type ProgressCell = Int32Array<SharedArrayBuffer>;

export function createProgressCell(): ProgressCell {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

export function writeProgress(cell: ProgressCell, activity: TrialActivity, share = 0): void {
  Atomics.store(cell, 0, (TRIAL_ACTIVITIES.indexOf(activity) << 8) | Math.min(100, Math.round(100 * share)));
}

export function readProgress(cell: ProgressCell): Pick<TrialProgress, 'activity' | 'percent'> {
  const word = Atomics.load(cell, 0);
  return { activity: TRIAL_ACTIVITIES[word >> 8] ?? 'starting', percent: word & 0xff };
}
