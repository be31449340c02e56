import { isUserError } from '../base/errors.ts';
import type { FuzzTrial } from './fuzz-trial.ts';
import { judgeTrial, type TrialVerdict } from './judge.ts';

/** One trial for a worker thread. */
export interface FuzzTask {
  readonly root: string;
  readonly trial: FuzzTrial;
}

/** A trial that can't be run. Returned as data, because errors lose their class between threads. */
export interface Unrunnable {
  readonly userError: string;
}

/** Entry point of a worker thread. */
export default async function judgeTask({ root, trial }: FuzzTask): Promise<TrialVerdict | Unrunnable> {
  try {
    return await judgeTrial(root, trial);
  } catch (error) {
    if (isUserError(error)) return { userError: error.message };
    throw error;
  }
}
