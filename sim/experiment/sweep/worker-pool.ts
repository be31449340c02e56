import { Piscina } from 'piscina';
import { programOf } from './program.ts';

/** The entry point of trial workers. It imports all code that affects a record. */
export const WORKER = 'sim/experiment/sweep/worker-entry.mjs';

/** A run makes much short-lived garbage: a larger nursery saves a quarter of its time. */
const YOUNG_GENERATION_MB = 64;

/** Threads that run one task each at a time, by the default export of a program. */
export class WorkerPool<Task, Result> extends Piscina<Task, Result> {
  constructor(program: string, threads: number) {
    super({
      filename: program,
      minThreads: 1,
      maxThreads: threads,
      // Idle threads are kept: a new one takes seconds to load and compile the code.
      idleTimeout: Number.POSITIVE_INFINITY,
      concurrentTasksPerWorker: 1,
      execArgv: [],
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
  }

  /** @param entry - The module to run, relative to the root. */
  static async of<Task, Result>(entry: string, threads: number): Promise<WorkerPool<Task, Result>> {
    return new WorkerPool((await programOf(entry)).file, threads);
  }
}
