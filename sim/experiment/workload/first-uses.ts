import type { StoreClient } from '../../store/client/client.ts';
import type { Load } from '../../traffic/plan.ts';
import type { TrafficRequest } from '../../traffic/request.ts';

/** Keeps a request at the start of a pass from being rounded into the pass before. */
const ROUNDING = 1e-9;

/**
 * Returns a function that takes a key out of the clients' caches when a pass of a log first asks for it. The fill or an
 * earlier pass would otherwise make a hit of a key that is read once. Undefined without a log, or without caches.
 */
export function forgettingAtFirstUse(clients: readonly StoreClient[], { passMs, startMs = 0 }: Load) {
  if (passMs === undefined || clients.every(({ cache }) => cache === undefined)) return undefined;
  const lastPasses = new Map<string, number>();
  return ({ key, atMs }: TrafficRequest): void => {
    const pass = Math.floor((atMs - startMs) / passMs + ROUNDING);
    if (pass <= (lastPasses.get(key) ?? -1)) return;
    lastPasses.set(key, pass);
    for (const { cache } of clients) cache?.outdate(key, 0);
  };
}
