import { setFlagsFromString } from 'node:v8';
import { Piscina } from 'piscina';
import { describeOutOfMemory } from '../demand/heap-limit.ts';
import { bundleForEntry } from './program.ts';
import { V8_FLAGS } from './v8-flags.ts';

/** The entry point of trial workers. It imports all code that affects a record. */
export const WORKER_ENTRY_PATH = 'sim/experiment/runner/worker-entry.mjs';

/**
 * The size to which V8's young generation may grow. A trial makes much short-lived garbage, so this saves a quarter of
 * its time.
 */
const YOUNG_GENERATION_MB = 192;

/** A pool of threads, each of which runs one task at a time by calling a program's default export. */
export class WorkerPool<Task, Result> extends Piscina<Task, Result> {
  constructor(program: string, threads: number) {
    for (const flag of V8_FLAGS) setFlagsFromString(flag);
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
    // Only errors of threads without a task arrive here. Such a thread may run out of memory while it is being stopped.
    this.on('error', (error) => {
      if (describeOutOfMemory(error) === undefined) throw error;
    });
  }

  /** @param entry - The module to run, relative to the root. */
  static async of<Task, Result>(entry: string, threads: number): Promise<WorkerPool<Task, Result>> {
    return new WorkerPool((await bundleForEntry(entry)).file, threads);
  }
}
