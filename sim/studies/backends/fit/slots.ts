import { chunk, mean, median, mode, quantile } from 'simple-statistics';
import { ln } from '../../../base/math.ts';
import { firstWhere } from '../../../traffic/trace/sorted-order.ts';
import type { Visit } from './visits.ts';

/** A request's time on a backend, split into its wait for a slot and its service time. */
export interface SlotTimes {
  readonly startMs: number;
  readonly waitMs: number;
  readonly serviceMs: number;
  /** The number of requests that were open on the backend when this request arrived. */
  readonly open: number;
}

/** A queue counts as observed if assuming one lowers the negative log-likelihood of the service times by this much. */
const MIN_EVIDENCE = 4;
/**
 * A log's times are inexact, so this share of the queued requests may seem to have an impossibly short service time.
 */
const MAX_TOO_SHORT_SHARE = 0.1;
/** This many consecutive requests are assumed to have about the same typical service time. */
const GROUP_SIZE = 10;

/**
 * Splits latencies into wait and service, first in, first out: a request starts once it has arrived and at most `slots`
 * − 1 earlier requests are still open.
 */
export function splitWaitAndService(visits: readonly Visit[], slots: number): readonly SlotTimes[] {
  const ends: number[] = [];
  const after = (ms: number) => firstWhere(0, ends.length, (i) => (ends[i] ?? 0) > ms);
  return visits.map(({ atMs, tookMs }) => {
    ends.splice(0, after(atMs));
    const open = ends.length;
    const startMs = ends.at(-slots) ?? atMs;
    ends.splice(after(atMs + tookMs), 0, atMs + tookMs);
    return { startMs, waitMs: startMs - atMs, serviceMs: atMs + tookMs - startMs, open };
  });
}

/**
 * Infers how many requests each backend serves at once. A backend that never showed a queue gets its peers' slot count
 * if its latencies allow that, or else the highest concurrency that the log shows on any backend.
 *
 * @param errorMs - How far off the log's times may be.
 */
export function inferSlots(backends: readonly (readonly Visit[])[], errorMs: number) {
  const times = backends.filter(({ length }) => length > 0).map((visits) => visits.map(({ tookMs }) => tookMs));
  // The ratio of the shortest service time to the median. Queueing lowers it, so it is taken from a backend with little
  // queueing.
  const shortest = quantile(
    times.map((ms) => quantile(ms, 0.01) / Math.max(1, median(ms))),
    0.75,
  );
  const queues = backends.map((visits) => ({ visits, ...fitQueue(visits, shortest, errorMs) }));
  const seen = queues.filter(({ hasQueued }) => hasQueued).map(({ slots }) => slots);
  const usual = seen.length === 0 ? undefined : mode(seen);
  const most = Math.max(...queues.map(({ hasQueued, slots, peak }) => (hasQueued ? slots : peak)));
  return queues.map(({ visits, slots, scatter, hasQueued }) => {
    const isLikePeers = usual !== undefined && serviceTimeScatter(visits, usual) < scatter + 2 * MIN_EVIDENCE;
    return { slots: isLikePeers ? usual : hasQueued ? slots : most, hasQueued };
  });
}

/**
 * Finds the slot count that best explains a backend's latencies. With too few slots, requests would end before their
 * turn; with too many, waits would count as service time.
 */
function fitQueue(visits: readonly Visit[], shortest: number, errorMs: number) {
  const peak = 1 + splitWaitAndService(visits, Infinity).reduce((most, { open }) => Math.max(most, open), 0);
  const fewest = firstWhere(1, peak, (slots) => {
    const waiters = withTypicalServiceMs(splitWaitAndService(visits, slots)).filter(({ waitMs }) => waitMs > 0);
    const short = waiters.filter(({ serviceMs, usualMs }) => serviceMs < (shortest * usualMs) / 2 - errorMs);
    return short.length <= MAX_TOO_SHORT_SHARE * waiters.length;
  });
  const withoutQueue = serviceTimeScatter(visits, peak);
  let best = { slots: peak, scatter: withoutQueue };
  for (let slots = fewest; slots < Math.min(peak, 2 * fewest + 2); slots = Math.ceil(1.03 * slots)) {
    const scatter = serviceTimeScatter(visits, slots);
    if (scatter < best.scatter) best = { slots, scatter };
  }
  return { ...best, peak, hasQueued: best.scatter < withoutQueue - MIN_EVIDENCE };
}

/**
 * Adds each request's typical service time: the lowest median among nearby groups, since a slow period may begin or end
 * there.
 */
function withTypicalServiceMs(services: readonly SlotTimes[]) {
  const medians = chunk(
    services.map(({ serviceMs }) => serviceMs),
    GROUP_SIZE,
  ).map((times) => median(times));
  return services.map(({ waitMs, serviceMs }, i) => {
    const group = Math.floor(i / GROUP_SIZE);
    return { waitMs, serviceMs, usualMs: Math.max(0, Math.min(...medians.slice(Math.max(0, group - 1), group + 2))) };
  });
}

/**
 * How much the service times vary among neighbouring requests, as a negative log-likelihood. The true slot count
 * minimises it.
 */
function serviceTimeScatter(visits: readonly Visit[], slots: number): number {
  const groups = chunk(
    splitWaitAndService(visits, slots).map(({ serviceMs }) => serviceMs),
    5 * GROUP_SIZE,
  );
  return groups.reduce((scatter, times) => {
    const middle = median(times);
    return scatter + times.length * ln(1 + mean(times.map((ms) => Math.abs(ms - middle))));
  }, 0);
}
