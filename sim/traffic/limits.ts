import type { LoadPlan } from './load-plan.ts';
import { TrafficError } from './traffic-error.ts';

/** The store's limits on keys and objects, repeated here because traffic may not import the store. */
export const MAX_KEY_BYTES = 1_024;
export const MAX_OBJECT_BYTES = 5 * 1024 * 1024 * 1024 * 1024;

/** A trial with this many requests takes about a day to compute. */
const MAX_REQUESTS = 5_000_000_000;
const MAX_REQUESTS_PER_S = 10_000_000;

/** @throws TrafficError if the loads together have more requests than a trial can play. */
export function checkRequests(loads: readonly LoadPlan[]): void {
  // The store's answers pace a closed loop, so its expected requests are only a distant bound.
  const open = loads.filter(({ closedLoop }) => closedLoop === undefined);
  const requests = Math.round(open.reduce((sum, { expectedRequests }) => sum + expectedRequests, 0));
  const seconds = Math.max(0, ...open.map(({ durationMs }) => durationMs / 1_000));
  if (requests <= MAX_REQUESTS && requests <= MAX_REQUESTS_PER_S * Math.max(1, seconds)) return;
  throw new TrafficError(
    `found ${requests} requests in ${seconds} s, a rate of ${Math.round(requests / seconds)}; ` +
      `accepted: a rate of at most ${MAX_REQUESTS_PER_S}, and at most ${MAX_REQUESTS} requests in a trial`,
    { path: 'traffic' },
  );
}
