import type { Disruption } from '../../algorithms/placements/placement.ts';
import { type Family, families } from '../schema/scenario-schema.ts';

/** The part of an external program's interface that code without access to Node may use. */
export interface ProgramHandle {
  /** Ends the program's process. The next call starts a new process. */
  stop(): void;
  /** How much data a placement program promises to move at most when nodes change. */
  disruption(): Disruption;
  /**
   * Asks the program for its family and methods outside a trial. Undefined if it fails to answer; its trial reports
   * that.
   */
  peek(): { readonly family: Family; readonly methods?: readonly string[] | undefined } | undefined;
}

interface Choice {
  readonly name: string | { readonly name: string; readonly origin?: { readonly program?: ProgramHandle | undefined } };
}

export function externalProgramOf({ name }: Choice): ProgramHandle | undefined {
  return typeof name === 'string' ? undefined : name.origin?.program;
}

/** Stops the external programs before and after `work`, so that no state passes from one trial to the next. */
export function withFreshPrograms<Result>(cluster: Partial<Record<Family, Choice>>, work: () => Result): Result {
  const stop = () => {
    for (const choice of families.flatMap((family) => cluster[family] ?? [])) externalProgramOf(choice)?.stop();
  };
  stop();
  try {
    return work();
  } finally {
    stop();
  }
}
