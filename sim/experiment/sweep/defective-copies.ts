import type { Mutant } from '../../mutants/mutant.ts';
import { type MutantProgram, mutantProgram } from '../../mutants/mutate.ts';
import { sourceFolder } from './packed-sources.ts';
import type { TrialTask } from './worker.ts';
import { WORKER } from './worker-pool.ts';

/**
 * Bundles of the worker, one for each defect that a variant names; the store itself has no switches for them. They are built when the
 * sweep starts, like its other workers.
 */
export class DefectiveCopies {
  readonly #copies: ReadonlyMap<string, MutantProgram>;

  private constructor(copies: ReadonlyMap<string, MutantProgram>) {
    this.#copies = copies;
  }

  /** One copy for each defect that is named. @throws Error if one does not fit the code */
  static async of(tasks: readonly TrialTask[]): Promise<DefectiveCopies> {
    const copies = new Map<string, MutantProgram>();
    for (const { defect } of tasks)
      if (defect !== undefined && !copies.has(defect.id))
        copies.set(defect.id, await mutantProgram(sourceFolder(), signed(defect), WORKER));
    return new DefectiveCopies(copies);
  }

  /** The file that a worker runs for a task; null for the usual one. */
  workerOf({ defect }: TrialTask): string | null {
    return this.#copies.get(defect?.id ?? '')?.script ?? null;
  }

  async remove(): Promise<void> {
    for (const copy of this.#copies.values()) await copy.remove();
  }
}

/** Marks the copy with its defect, so that no trial runs on the wrong one. */
function signed(defect: Mutant): Mutant {
  const sign = { file: 'sim/mutants/planted.ts', find: "''", replace: JSON.stringify(defect.id) };
  return { ...defect, edits: [...defect.edits, sign] };
}
