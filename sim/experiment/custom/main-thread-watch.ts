import { isMainThread, Worker } from 'node:worker_threads';
import { type ExceededTimeLimit, tickMsOf, timeLimit } from '../watchdog/time-budget.ts';
import {
  createWatchdogState,
  leaveAllPluginCalls,
  PROGRESS_COUNTER_SLOT,
  publishWatchdogStateTo,
} from './call-guard.ts';
import { isDebugged, runTerminable } from './inspector.ts';

/** The states of the watched work. Only the watcher sets the last two, and then it terminates the work. */
const IDLE = 0;
const RUNNING = 1;
const OUT_OF_PROCESSOR_TIME = 2;
const OUT_OF_WALL_TIME = 3;

/** The source of the watching thread, which counts as `TimeBudget` does. Plain JavaScript needs no loaders to start. */
const WATCHER = `
  const { watchdogState, state, limit, tickMs } = require('node:worker_threads').workerData;
  let seen = -1;
  let usage = process.cpuUsage();
  let spent;
  setInterval(() => {
    const { user, system } = process.cpuUsage(usage);
    usage = process.cpuUsage();
    const count = Atomics.load(watchdogState, ${PROGRESS_COUNTER_SLOT});
    if (count !== seen || count % 2 === 0) {
      seen = count;
      spent = { processorMs: 0, wallMs: 0 };
      return;
    }
    spent.processorMs += Math.min((user + system) / 1000, tickMs);
    spent.wallMs += tickMs;
    if (spent.processorMs >= limit.processorMs) terminate(${OUT_OF_PROCESSOR_TIME});
    else if (spent.wallMs >= limit.wallMs) terminate(${OUT_OF_WALL_TIME});
  }, tickMs);

  function terminate(reason) {
    if (Atomics.compareExchange(state, 0, ${RUNNING}, reason) !== ${RUNNING}) return;
    const session = new (require('node:inspector').Session)();
    session.connectToMainThread();
    session.post('Runtime.terminateExecution', () => session.disconnect());
  }
`;

interface Watcher {
  readonly watchdogState: Int32Array;
  readonly state: Int32Array;
}

const watchersByLimit = new Map<number, Watcher>();

/**
 * Runs work that calls custom code, and terminates it if one call hangs. The timeout of `node:vm` would do, but it
 * counts wall time. A worker thread just runs the work, since the main thread watches it.
 */
export function runWithHangWatchdog<Result>(
  work: () => Result,
  limitMs: number,
): { result: Result } | { overrun: ExceededTimeLimit } {
  if (!isMainThread || isDebugged()) return { result: work() };
  const { watchdogState, state } = watchersByLimit.get(limitMs) ?? startWatcher(limitMs);
  publishWatchdogStateTo(watchdogState);
  const finished = runTerminable(() => {
    Atomics.store(state, 0, RUNNING);
    try {
      return work();
    } finally {
      // If the termination is already on its way, it must arrive here, where it can be caught.
      while (Atomics.compareExchange(state, 0, RUNNING, IDLE) !== RUNNING);
    }
  });
  if (finished !== undefined) return finished;
  leaveAllPluginCalls();
  return Atomics.load(state, 0) === OUT_OF_WALL_TIME
    ? { overrun: { clock: 'wall', limitMs: timeLimit(limitMs).wallMs } }
    : { overrun: { clock: 'processor', limitMs } };
}

function startWatcher(limitMs: number): Watcher {
  const limit = timeLimit(limitMs);
  const watcher = {
    watchdogState: createWatchdogState(),
    state: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)),
  };
  const workerData = { ...watcher, limit, tickMs: tickMsOf(limit) };
  new Worker(WATCHER, { eval: true, execArgv: [], env: {}, workerData }).unref();
  watchersByLimit.set(limitMs, watcher);
  return watcher;
}
