import { operations } from '../request.ts';
import type { TraceSpec } from '../schema.ts';
import { measuredPart, neededUntilMs } from './measured-part.ts';
import type { Pace } from './pace.ts';
import type { TraceSummary } from './summarise-trace.ts';
import type { Trace } from './trace.ts';
import { countBefore, TracePlan } from './trace-plan.ts';

/**
 * Splits a log into a first part that warms caches and a rest that is played. A cache that was warmed with the played
 * requests would know them in advance, and a key that is read once would be a hit.
 */

/** About so many earlier requests warm the caches, over all passes. More would cost more than the trial itself. */
export const MAX_WARMING_REQUESTS = 300_000;

/**
 * The stretch of the log that {@link splitTrace} needs: what precedes the played part, and what follows it in case too
 * little precedes.
 *
 * @param summary - Not needed if the replay begins with the log.
 */
export function stretchToRead(pace: Pace, limitMs: number, summary: TraceSummary | undefined) {
  const { from, until = Infinity, timeScale, loops } = pace;
  const playedMs = Math.min(until - from, limitMs * timeScale);
  const affordableMs = summary === undefined ? 0 : (MAX_WARMING_REQUESTS * summary.durationMs) / summary.count / loops;
  return {
    fromMs: Math.max(0, Math.floor(from - Math.max(playedMs, affordableMs))),
    untilMs: Math.min(until, neededUntilMs(from, playedMs)),
  };
}

/**
 * Plays the {@link measuredPart}, repeated until the traffic lasts as long as it would have.
 *
 * @param trace - The stretch of {@link stretchToRead}, which begins `traceFromMs` into the log.
 * @returns Undefined if the part that the pace asks for has no request.
 */
export function splitTrace(
  trace: Trace,
  traceFromMs: number,
  spec: TraceSpec & Pick<Pace, 'from'>,
  limitMs: number,
): TracePlan | undefined {
  const { timeScale, loops, sample } = spec;
  const askedFromMs = spec.from - traceFromMs;
  const askedMs = Math.min(trace.durationMs - askedFromMs, limitMs * timeScale);
  const medianMs = trace.timeMs[trace.count >> 1] ?? 0;
  const { fromMs: splitMs, lengthMs } = measuredPart(askedFromMs, askedMs, trace.durationMs, medianMs);
  const rest = restOf(trace, splitMs, lengthMs, askedFromMs);
  if (rest.count === 0) return undefined;
  const splitLog = {
    whole: new TracePlan(trace, { ...spec, loops: 1 }, Infinity, traceFromMs),
    firstPartMs: splitMs / timeScale,
    passMs: rest.durationMs / timeScale,
    firstPartRequests: Math.round(countBefore(trace.timeMs, splitMs) * sample),
  };
  const playedMs = Math.min(limitMs, (askedMs / timeScale) * loops);
  const passes = Math.ceil(playedMs / splitLog.passMs);
  return new TracePlan(rest, { ...spec, loops: passes }, playedMs, traceFromMs + splitMs, splitLog);
}

/**
 * A part of a trace, with the objects as its earlier requests have left them.
 *
 * @param storedFromMs - The objects that are read from this time on are stored. A cache size in percent is a share of
 * them, and must not shrink because of the split.
 */
function restOf(trace: Trace, fromMs: number, durationMs: number, storedFromMs: number): Trace {
  const { timeMs, key, op, sizeBytes, client, tookMs, rangeBytes, firstByte } = trace;
  const first = countBefore(timeMs, fromMs);
  const end = countBefore(timeMs, fromMs + durationMs);
  const exists = trace.storedBefore.slice();
  const keySizeBytes = trace.keySizeBytes.slice();
  for (const [i, each] of key.subarray(0, first).entries()) {
    const operation = operations[op[i] ?? 0];
    const recorded = sizeBytes[i] ?? -1;
    if (operation === 'put' && recorded >= 0) keySizeBytes[each] = recorded;
    if (operation === 'put' || operation === 'delete') exists[each] = operation === 'put' ? 1 : 0;
  }
  const storedBefore = new Uint8Array(exists.length);
  for (let i = countBefore(timeMs, storedFromMs); i < end; i++) {
    const each = key[i] ?? 0;
    if (operations[op[i] ?? 0] !== 'put') storedBefore[each] = exists[each] ?? 0;
  }
  const overwritten = trace.overwritten?.concat(
    [...new Set(key.subarray(first, end))]
      .filter((each) => exists[each] === 1 && storedBefore[each] === 0)
      .map((each) => ({ key: trace.keys.at(each) ?? '', sizeBytes: keySizeBytes[each] ?? 0 })),
  );
  return {
    ...trace,
    count: end - first,
    durationMs,
    timeMs: timeMs.subarray(first, end).map((atMs) => atMs - fromMs),
    key: key.subarray(first, end),
    op: op.subarray(first, end),
    sizeBytes: sizeBytes.subarray(first, end),
    client: client.subarray(first, end),
    ...(tookMs && { tookMs: tookMs.subarray(first, end) }),
    ...(rangeBytes && { rangeBytes: rangeBytes.subarray(first, end) }),
    ...(firstByte && { firstByte: firstByte.subarray(first, end) }),
    keySizeBytes,
    storedBefore,
    ...(overwritten && { overwritten }),
  };
}
