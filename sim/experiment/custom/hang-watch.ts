import { type ExceededTimeLimit, timeLimit } from '../watchdog/time-budget.ts';
import { watchThread } from '../watchdog/watchdog.ts';
import { type PluginMethod, readWatchdogState } from './call-guard.ts';
import { isDebugged } from './inspector.ts';

/** The processor time that one call of a plugin may take. */
export const CALL_CPU_LIMIT_MS = 10_000;

/**
 * Watches a worker from another thread, and reports once if a call of a plugin exceeds the limit. Such a call
 * blocks its thread, so nothing on that thread could report it.
 *
 * @returns A function that stops watching.
 */
export function watchForHang(
  watchdogState: Int32Array,
  limitMs: number,
  onHang: (call: PluginMethod, overrun: ExceededTimeLimit) => void,
): () => void {
  let seen = readWatchdogState(watchdogState);
  return watchThread({
    limit: timeLimit(limitMs),
    hasProgressed() {
      const { count } = seen;
      seen = readWatchdogState(watchdogState);
      return seen.count !== count || seen.running === undefined || isDebugged();
    },
    onHang: (overrun) => seen.running && onHang(seen.running, overrun),
  });
}
