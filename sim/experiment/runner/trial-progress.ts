import { TRIAL_ACTIVITIES, type TrialActivity } from '../observation/activity.ts';

/** How far a running trial is. */
export interface TrialProgress {
  readonly variant: string;
  readonly seed: number;
  readonly activity: TrialActivity;
  /** Of the activity; 0 if its length is not known. */
  readonly percent: number;
}

/**
 * A worker writes the progress of its trial here, and the main thread reads it when it likes, so a trial needs no
 * clock. Activity and percent share one word, so that they always belong together.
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
