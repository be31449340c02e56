import type { TrialOutcome, TrialTask, WorkerMessage } from './worker.ts';
import { WORKER_ENTRY_PATH, WorkerPool } from './worker-pool.ts';

/** A pool of threads that run trials. It belongs to one batch at a time. */
export type TrialThreads = WorkerPool<TrialTask, TrialOutcome>;

/** Idle threads of the last batch. They do not keep the process alive. */
let idle: TrialThreads | undefined;

/**
 * Returns threads for a batch. The previous batch's threads are reused if possible, since each thread takes seconds to
 * load and compile the code.
 */
export async function acquireThreads(maxThreads: number): Promise<TrialThreads> {
  const threads = idle;
  idle = undefined;
  if (threads?.options.maxThreads === maxThreads) return threads;
  await threads?.destroy();
  const fresh: TrialThreads = await WorkerPool.of(WORKER_ENTRY_PATH, maxThreads);
  // Prints the console output of custom code. On a terminal it overwrites the progress display, which is redrawn.
  fresh.on('message', (message: WorkerMessage) => {
    if (typeof message === 'string') process.stderr.write(`${process.stderr.isTTY ? '\r\x1b[J' : ''}${message}`);
  });
  return fresh;
}

let canForgetCustomCode = async () => false;

/** Lets threads be reused after they have run custom code, if `check` finds that it leaves nothing behind. */
export function keepThreadsWithCustomCodeIf(check: () => Promise<boolean>): void {
  canForgetCustomCode = check;
}

/** Whether threads can serve another batch after they have finished these tasks. */
export async function areReusableAfter(tasks: readonly TrialTask[]): Promise<boolean> {
  if (tasks.some(({ inspectPort }) => inspectPort !== undefined)) return false;
  return tasks.every(({ runsCustomCode }) => !runsCustomCode) || canForgetCustomCode();
}

/** Leaves the threads to the next batch. Threads that were stopped during a trial must be destroyed instead. */
export async function keepThreadsForReuse(threads: TrialThreads): Promise<void> {
  const others = idle;
  idle = threads;
  await others?.destroy();
}
