import { join } from 'node:path';
import type { Runner, SuiteOptions } from '../../studies/gate/suite.ts';
import { interruptible } from '../interrupt.ts';
import type { RunOptions } from '../options.ts';
import { progressLogger } from '../output/progress.ts';
import { runTrials } from '../run-comparison.ts';

export type SuiteFlags = SuiteOptions & Pick<RunOptions, 'json' | 'quiet'>;

/** Runs a part of the gate with its progress on the terminal, until it ends or Ctrl-C stops it. */
export function withRunner<T>(root: string, options: SuiteFlags, work: (runner: Runner) => Promise<T>): Promise<T> {
  const note = progressLogger('gate', { quiet: options.quiet === true });
  const play: Runner['runTrials'] = (planned, subfolder = '') =>
    runTrials(root, planned, { ...options, out: join(options.out, subfolder) });
  return interruptible((interrupt) => work({ runTrials: play, note, interrupt }));
}
