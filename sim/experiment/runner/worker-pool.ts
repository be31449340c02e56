import { setFlagsFromString } from 'node:v8';
import { Piscina } from 'piscina';
import { measuredV8Flags } from '../platform.ts';
import { describeOutOfMemory } from '../scenario/heap-limit.ts';
import { programOf } from './program.ts';

/** The entry point of trial workers. It imports all code that affects a record. */
export const WORKER = 'sim/experiment/runner/worker-entry.mjs';

/** A run makes much short-lived garbage: a larger nursery saves a quarter of its time. */
const YOUNG_GENERATION_MB = 64;

/**
 * A thread starts with the heap that a trial needs, instead of growing it through many collections. `resourceLimits`
 * has no initial sizes; V8 reads these flags only when it makes a heap.
 */
const INITIAL_HEAP = ['--min-semi-space-size=32', '--initial-old-space-size=160'];

/**
 * Node 20 spends a quarter of a short comparison on compiling. With less inlining and no loop peeling it compiles less,
 * and trials run as fast. So does Node 22; later versions neither gain nor lose.
 */
const CHEAPER_COMPILER = [
  '--no-turbo-inline-array-builtins',
  '--no-turbo-loop-peeling',
  '--max-inlined-bytecode-size=150',
];

/**
 * Trials already use every core, so helper threads for minor collections only add the cost of coordinating them. A heap
 * that V8 shrinks after a trial must grow again in the next.
 */
const CHEAPER_COLLECTOR = ['--no-parallel-scavenge', '--no-memory-reducer'];

const V8_FLAGS = measuredV8Flags([...INITIAL_HEAP, ...CHEAPER_COMPILER, ...CHEAPER_COLLECTOR]);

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
    return new WorkerPool((await programOf(entry)).file, threads);
  }
}
