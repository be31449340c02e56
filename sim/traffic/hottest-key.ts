import type { LoadPlan } from './load-plan.ts';
import { previewStream } from './preview-stream.ts';
import type { TrafficRequest, TrafficSource } from './request.ts';
import { TrafficError } from './traffic-error.ts';

/**
 * The delay of a repeated get. It is far longer than a get takes, so that a repeat does not queue behind its original.
 * It does not divide a second, which is the resolution of many logs.
 */
const REPEAT_AFTER_MS = 370;

/**
 * Multiplies the gets of a load's most read key by `factor`. All other requests stay as they are.
 *
 * @param isPart - A part of a load may lack gets, and is then left as it is.
 * @throws TrafficError if the load is a closed loop, or has no gets.
 */
export function withHotterKey(plan: LoadPlan, factor = 1, isPart = false): LoadPlan {
  if (factor === 1) return plan;
  const hottest = plan.closedLoop === undefined ? mostReadKey(plan.source(previewStream)) : undefined;
  if (hottest === undefined && isPart && plan.closedLoop === undefined) return plan;
  if (hottest === undefined)
    throw new TrafficError('found a closed loop or no gets; accepted: an open loop with gets', {
      path: 'traffic.hottestKeyFactor',
    });
  const { durationMs, keyCount, keySpace, replay, notices = [] } = plan;
  return {
    durationMs,
    keyCount,
    keySpace,
    replay,
    notices,
    expectedRequests: plan.expectedRequests + (factor - 1) * hottest.gets,
    source: (streams) => withRepeatedGets(plan.source(streams), hottest.key, factor - 1, durationMs),
    describe: () => `${plan.describe()}; the hottest key gets ${factor} × its gets`,
  };
}

function mostReadKey(source: TrafficSource): { readonly key: string; readonly gets: number } | undefined {
  const counts = new Map<string, number>();
  let most: ReturnType<typeof mostReadKey>;
  for (let request = source.next(); request !== undefined; request = source.next()) {
    if (request.op !== 'get') continue;
    const gets = (counts.get(request.key) ?? 0) + 1;
    counts.set(request.key, gets);
    if (gets > (most?.gets ?? 0)) most = { key: request.key, gets };
  }
  return most;
}

function withRepeatedGets(source: TrafficSource, key: string, repeats: number, endMs: number): TrafficSource {
  /** Pending repeats. They stay in order of time, since all have the same delay. */
  const due: { readonly request: TrafficRequest; readonly left: number }[] = [];
  let ahead: TrafficRequest | undefined;
  return {
    next() {
      ahead ??= source.next();
      const isRepeatFirst = due[0] !== undefined && due[0].request.atMs < (ahead?.atMs ?? endMs);
      const { request = ahead, left = repeats } = (isRepeatFirst ? due.shift() : undefined) ?? {};
      if (!isRepeatFirst) ahead = undefined;
      if (request?.op === 'get' && request.key === key && left > 0)
        due.push({
          request: { ...request, atMs: request.atMs + REPEAT_AFTER_MS, client: request.client + 1 },
          left: left - 1,
        });
      return request;
    },
  };
}
