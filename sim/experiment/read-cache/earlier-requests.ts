import { shifted } from '../../traffic/late-start.ts';
import type { LoadPlan, SplitLog } from '../../traffic/load-plan.ts';
import { mergeByTime } from '../../traffic/merge.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import type { Streams, TrafficRequest, TrafficSource } from '../../traffic/request.ts';
import { CacheWarmUpTraffic } from './warm-up-traffic.ts';

/** Generated loads beside a log send at most this many requests before it. */
const MAX_GENERATED_REQUESTS = 300_000;

/** Keeps a time at the start of a pass from being rounded into the pass before. */
const ROUNDING = 1e-9;

/**
 * The requests that the caches have seen before `nowMs` of traffic with logs, at times below 0. A log contributes its
 * first part and its current pass, but no earlier pass, whose requests are about to come again.
 */
export function earlierRequests(plan: TrafficPlan, streams: Streams, nowMs: number): Iterable<TrafficRequest> {
  const logs = plan.splitLogs.map((log) => ({
    source: withoutMissingObjects(log.whole, streams),
    seenMs: log.firstPartMs + Math.max(0, nowMs - passAt(log, nowMs) * log.passMs),
  }));
  const sources = logs.map(({ source, seenMs }) => shifted(source, -seenMs));
  const others = plan.withoutSplitLogs();
  const spanMs = Math.max(...logs.map(({ seenMs }) => seenMs));
  if (others !== undefined) sources.push(evenlySpaced(new CacheWarmUpTraffic(others, streams), spanMs));
  return mergeByTime(sources, 0);
}

/** The latest time, up to `nowMs`, at which a log has begun a pass. */
export function lastPassStartMs({ splitLogs }: TrafficPlan, nowMs: number): number {
  return Math.max(...splitLogs.map((log) => passAt(log, nowMs) * log.passMs));
}

/** The next time after `nowMs` at which a log would begin a pass. */
export function nextPassStartMs({ splitLogs }: TrafficPlan, nowMs: number): number {
  return Math.min(...splitLogs.map((log) => (passAt(log, nowMs) + 1) * log.passMs));
}

function passAt({ passMs }: SplitLog, nowMs: number): number {
  return Math.floor(nowMs / passMs + ROUNDING);
}

/** A get of an object that does not exist reads no block, and takes no room in a cache. */
function withoutMissingObjects(log: LoadPlan, streams: Streams): TrafficSource {
  const source = log.source(streams);
  const existing = new Set(Array.from(log.keySpace, ({ key }) => key));
  return {
    next() {
      let request = source.next();
      while (request?.op === 'get' && !existing.has(request.key)) request = source.next();
      if (request?.op === 'put') existing.add(request.key);
      if (request?.op === 'delete') existing.delete(request.key);
      return request;
    },
  };
}

function evenlySpaced(traffic: CacheWarmUpTraffic, spanMs: number): TrafficSource {
  const { requestsPerMs } = traffic;
  let left = Math.min(MAX_GENERATED_REQUESTS, Math.floor(spanMs * requestsPerMs));
  return {
    next() {
      const request = left > 0 ? traffic.next() : undefined;
      return request && { ...request, atMs: -left-- / requestsPerMs };
    },
  };
}
