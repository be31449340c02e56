import { TRIAL_PROGRESS_LABELS, type TrialProgressLabel } from '../observation/activity.ts';

/** The progress of a running trial. */
export interface TrialProgress {
  readonly variant: string;
  readonly seed: number;
  readonly activity: TrialProgressLabel;
  /** The share of the activity that is done; 0 if its length is not known. */
  readonly share: number;
}

/** The bits for the completed share of an activity: enough that it advances within seconds even in a trial of days. */
const SHARE_BITS = 24;
const WHOLE = (1 << SHARE_BITS) - 1;

/**
 * Shared memory in which a worker writes its trial's progress and the main thread polls it, so a trial needs no clock.
 * Activity and share are packed into one word, so that they are read consistently.
 */
export type SharedProgressBuffer = Int32Array<SharedArrayBuffer>;

export function createProgressBuffer(): SharedProgressBuffer {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

export function writeProgress(cell: SharedProgressBuffer, activity: TrialProgressLabel, share = 0): void {
  Atomics.store(
    cell,
    0,
    (TRIAL_PROGRESS_LABELS.indexOf(activity) << SHARE_BITS) | Math.round(WHOLE * Math.min(1, share)),
  );
}

export function readProgress(cell: SharedProgressBuffer): Pick<TrialProgress, 'activity' | 'share'> {
  const word = Atomics.load(cell, 0);
  return { activity: TRIAL_PROGRESS_LABELS[word >> SHARE_BITS] ?? 'starting', share: (word & WHOLE) / WHOLE };
}
