import { ownProcessMeter, type ProcessorMeter, processTreeMeter } from './processor-time.ts';
import { type Overrun, TimeBudget, type TimeLimit, tickMsOf } from './time-budget.ts';

/** Detects hung code by its processor time, so that neither a busy machine nor Ctrl-Z counts against it. */

export interface Watch {
  readonly limit: TimeLimit;
  /** Asked at each tick. If the code has made progress, its time starts again. */
  hasProgressed?(): boolean;
  /** Called at most once. */
  onHang(overrun: Overrun): void;
}

const busyThreads = new Set<Watch>();

/**
 * Watches a worker thread. Node 20 cannot measure one thread, so the busy ones share the process's time equally.
 *
 * @returns A function that stops watching.
 */
export function watchThread(watch: Watch): () => void {
  const meter = ownProcessMeter();
  busyThreads.add(watch);
  const stop = startWatch(watch, () => meter() / busyThreads.size);
  return () => {
    stop();
    busyThreads.delete(watch);
  };
}

/** Like {@link watchThread}, for a child process. */
export function watchProcess(pid: number | undefined, watch: Watch): () => void {
  return startWatch(watch, processTreeMeter(pid));
}

function startWatch({ limit, hasProgressed, onHang }: Watch, meter: ProcessorMeter): () => void {
  const tickMs = tickMsOf(limit);
  let budget = new TimeBudget(limit);
  const timer = setInterval(() => {
    const overrun = budget.charge(tickMs, meter());
    if (hasProgressed?.()) budget = new TimeBudget(limit);
    else if (overrun !== undefined) {
      clearInterval(timer);
      onHang(overrun);
    }
  }, tickMs);
  timer.unref();
  return () => clearInterval(timer);
}
