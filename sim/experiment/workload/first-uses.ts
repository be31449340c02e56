import type { StoreClient } from '../../store/client/client.ts';
import type { Load } from '../../traffic/plan.ts';
import type { TrafficRequest } from '../../traffic/request.ts';

/** A tolerance that keeps a request at the start of a pass over the log from being rounded into the previous pass. */
const ROUNDING = 1e-9;

/**
 * Returns a function that evicts a key from the clients' caches when a pass over a replayed log first requests it.
 * Otherwise the fill or an earlier pass would turn the only read of a key into a cache hit. Returns undefined without a
 * log or without caches.
 */
export function createFirstUseEvictor(clients: readonly StoreClient[], { passMs, startMs = 0 }: Load) {
  if (passMs === undefined || clients.every(({ cache }) => cache === undefined)) return undefined;
  const lastPasses = new Map<string, number>();
  return ({ key, atMs }: TrafficRequest): void => {
    const pass = Math.floor((atMs - startMs) / passMs + ROUNDING);
    if (pass <= (lastPasses.get(key) ?? -1)) return;
    lastPasses.set(key, pass);
    for (const { cache } of clients) cache?.outdate(key, 0);
  };
}
