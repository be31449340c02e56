import type { TrialOutcome, TrialTask } from './worker.ts';
import { WORKER, WorkerPool } from './worker-pool.ts';

/** Threads that run trials. One batch has them at a time. */
export type TrialThreads = WorkerPool<TrialTask, TrialOutcome>;

/** Idle threads of the last batch. They do not keep the process alive. */
let idle: TrialThreads | undefined;

/**
 * Threads for a batchId: those of the one before it if there are any, since each thread takes seconds to load and
 * compile the code.
 */
export async function acquireThreads(maxThreads: number): Promise<TrialThreads> {
  const threads = idle;
  idle = undefined;
  if (threads?.options.maxThreads === maxThreads) return threads;
  await threads?.destroy();
  const fresh: TrialThreads = await WorkerPool.of(WORKER, maxThreads);
  // Lines of an author's console. On a terminal they take the place of the progress, which is drawn again.
  fresh.on('message', (line) => process.stderr.write(`${process.stderr.isTTY ? '\r\x1b[J' : ''}${line}`));
  return fresh;
}

/**
 * Leaves the threads to the next batch. Threads that were stopped during a trial, or that have loaded custom code, must
 * be destroyed instead.
 */
export async function releaseThreads(threads: TrialThreads): Promise<void> {
  const others = idle;
  idle = threads;
  await others?.destroy();
}
