import type { NodeId } from '../host.ts';
import type { RunRecord } from '../record/schema.ts';
import type { ResolvedVariant } from './load.ts';

/** One run: a scenario's variant with one seed. */
export interface Trial {
  /** Folder to which the scenario's files are relative. */
  readonly root: string;
  readonly variant: ResolvedVariant;
  readonly seed: number;
  /** The command that reproduces the trial, for its record. */
  readonly command: string;
  /** The nodes that `hottest` stands for, in the order of the strikes. By default the trial finds its own. */
  readonly hottest?: readonly (NodeId | undefined)[];
  /** Where the long runs of one comparison keep the windows that they share. */
  readonly calmWindows?: Map<string, RunRecord['figures']>;
}
