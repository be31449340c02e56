import { type CpuTimeMeter, ownProcessCpuMeter, processTreeCpuMeter } from './processor-time.ts';
import { type ExceededTimeLimit, TimeBudget, type TimeLimit, tickMsOf } from './time-budget.ts';

/**
 * A watchdog's limit and callbacks. Hangs are judged by processor time, so that neither a busy machine nor Ctrl-Z
 * counts against the code.
 */

export interface WatchdogOptions {
  readonly limit: TimeLimit;
  /** Called at each tick. If the watched code has made progress, its time budget is reset. */
  hasProgressed?(): boolean;
  /** Called at most once, when the watched code exceeds its time limit. */
  onHang(overrun: ExceededTimeLimit): void;
}

const busyThreads = new Set<WatchdogOptions>();

/**
 * Watches a worker thread for hangs. The pool does not tell which thread runs a task, so the process's processor time
 * is divided equally among the busy threads.
 *
 * @returns A function that stops watching.
 */
export function watchThread(watch: WatchdogOptions): () => void {
  const meter = ownProcessCpuMeter();
  busyThreads.add(watch);
  const stop = startWatch(watch, () => meter() / busyThreads.size);
  return () => {
    stop();
    busyThreads.delete(watch);
  };
}

/** Like {@link watchThread}, for a child process. */
export function watchProcess(pid: number | undefined, watch: WatchdogOptions): () => void {
  return startWatch(watch, processTreeCpuMeter(pid));
}

function startWatch({ limit, hasProgressed, onHang }: WatchdogOptions, meter: CpuTimeMeter): () => void {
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
