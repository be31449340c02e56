import { type Call, readPulse } from './call-watch.ts';
import { isDebugged } from './inspector.ts';

/** Wall-clock limit for one call of a custom part. */
export const CALL_LIMIT_MS = 10_000;

/**
 * Watches a worker from another thread, and reports once if a call of a custom part exceeds the limit. Such a call
 * blocks its thread, so nothing on that thread could report it.
 *
 * @returns A function that stops watching.
 */
export function watchForHang(pulse: Int32Array, limitMs: number, onHang: (call: Call) => void): () => void {
  let seen = -1;
  let since = performance.now();
  const timer = setInterval(
    () => {
      const { count, running } = readPulse(pulse);
      if (count !== seen || running === undefined || isDebugged()) {
        seen = count;
        since = performance.now();
      } else if (performance.now() - since >= limitMs) {
        clearInterval(timer);
        onHang(running);
      }
    },
    Math.min(1_000, limitMs / 4),
  );
  timer.unref();
  return () => clearInterval(timer);
}
