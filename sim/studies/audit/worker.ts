import { ZodError } from 'zod';
import { isUserError } from '../../errors.ts';
import type { Verdict } from '../../search/judge.ts';
import { audit } from '../../search/laws/audit.ts';
import { playWithTruth } from '../../search/laws/law.ts';
import { LAWS_OF_ONE_RUN } from '../../search/laws/of-one-run.ts';
import { LAWS_OF_TWINS } from '../../search/laws/of-twins.ts';
import type { FuzzTask, Unrunnable } from '../../search/worker.ts';
import { LAWS_OF_ANSWERS } from './of-answers.ts';

export const LAWS = [...LAWS_OF_ONE_RUN, ...LAWS_OF_TWINS, ...LAWS_OF_ANSWERS];

/** Entry point of a thread that audits figures. It is in sim/studies because some laws check the answers of studies. */
export default async function auditTask({ root, trial }: FuzzTask): Promise<Verdict | Unrunnable> {
  try {
    return await audit(trial, LAWS, (input, variant) => playWithTruth(root, input, variant, trial.seed));
  } catch (error) {
    // Shrinking may produce invalid scenarios, which are reported as unrunnable.
    if (isUserError(error) || error instanceof ZodError) return { mistake: error.message };
    throw error;
  }
}
