import { chunk, mean, median, mode, quantile } from 'simple-statistics';
import { ln } from '../../../math.ts';
import { firstWhere } from '../../../traffic/trace/sorted-order.ts';
import type { Visit } from './visits.ts';

/** A visit, split into its wait for a slot and its service. */
export interface Service {
  readonly startMs: number;
  readonly waitMs: number;
  readonly serviceMs: number;
  /** Requests that were open on the backend when this one came. */
  readonly open: number;
}

/** A queue shows if it lowers the scatter of services by this much. */
const MIN_EVIDENCE = 4;
/** Share of the waiting requests whose service may seem impossibly short, since a log's times are inexact. */
const MAX_TOO_SHORT_SHARE = 0.1;
/** So many services in a row have about the same usual time. */
const GROUP_SIZE = 10;

/** First in, first out: a request starts when it has come and all but `slots` − 1 earlier ones have ended. */
export function splitWaitAndService(visits: readonly Visit[], slots: number): readonly Service[] {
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
 * How many requests each backend serves at once. A backend whose queue never showed gets the slots of its peers if its
 * times allow that, and else the most that were ever open on one backend: the log vouches for no more.
 *
 * @param errorMs - How far off the log's times may be.
 */
export function inferSlots(backends: readonly (readonly Visit[])[], errorMs: number) {
  const times = backends.filter(({ length }) => length > 0).map((visits) => visits.map(({ tookMs }) => tookMs));
  // The shortest service over the median. A queue lowers it, so it comes from a backend with little of that.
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

/** With too few slots, requests would end before their turn. With too many, waits would count as service. */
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

/** The usual time is the least median of the groups around, since a slow spell may begin or end among them. */
function withTypicalServiceMs(services: readonly Service[]) {
  const medians = chunk(
    services.map(({ serviceMs }) => serviceMs),
    GROUP_SIZE,
  ).map((times) => median(times));
  return services.map(({ waitMs, serviceMs }, i) => {
    const group = Math.floor(i / GROUP_SIZE);
    return { waitMs, serviceMs, usualMs: Math.max(0, Math.min(...medians.slice(Math.max(0, group - 1), group + 2))) };
  });
}

/** How much services vary among their neighbours, as a negative log-likelihood. The right waits leave the least. */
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
