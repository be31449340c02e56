import type { OperatorOrders } from '../experiment/faults/operator-orders.ts';
import { type ClusterSpec, scenarioSchema } from '../experiment/scenario.ts';
import type { Body } from '../host.ts';
import type { StoreClient } from '../store/client/client.ts';

/**
 * Node compiles code while it runs, which the model leaves out. So the processes of a trial first run a throwaway cluster, where
 * writes and moves can warm their code without changing what the trial's store holds.
 */

/** Requests that each client keeps open, so that the cores stay busy. */
const OPEN_REQUESTS = 4;
const KEYS = 100;
const SIZES = [1_000, 4_000, 9_000, 16_000, 30_000, 90_000];
/** Node compiles a function after about a thousand calls, and each data node gets only a part of the puts. */
const PUT_EVERY = 3;
/** These puts write about 25 MB for each client and replica. Later ones are tiny, so that a fast machine does not fill its disk. */
const FULL_PUTS = 1_000;
const TINY_SIZES = [100, 300];

/** The throwaway cluster, in which the spare processes are data nodes. The scenario's placement may have no room for them. */
export function rehearsalCluster(cluster: ClusterSpec, spares: number): ClusterSpec {
  const placement = scenarioSchema.shape.cluster.shape.placement.parse(undefined);
  return { ...cluster, placement, data: { ...cluster.data, count: cluster.data.count + spares, standby: 0 } };
}

/** Reads and writes without pause until `endMs`. Outcomes do not matter. */
export async function rehearseRequests(
  client: StoreClient,
  bodyOf: (sizeBytes: number, stamp: number) => Body,
  endMs: number,
): Promise<void> {
  let [requests, puts] = [0, 0];
  const keyOf = (i: number) => `${client.host.id}/${i % KEYS}`;
  const next = () =>
    new Promise((onOutcome) => {
      requests += 1;
      if (puts < KEYS || requests % PUT_EVERY === 0) {
        puts += 1;
        const sizes = puts <= FULL_PUTS ? SIZES : TINY_SIZES;
        client.put(keyOf(puts), bodyOf(sizes[puts % sizes.length] ?? 0, puts), { onOutcome }, 0);
      } else client.get(keyOf(requests), undefined, { onOutcome }, 0);
    });
  const loop = async () => {
    while (performance.now() < endMs) await next();
  };
  await Promise.all(Array.from({ length: OPEN_REQUESTS }, loop));
}

/** Drains a node, so that data moves, and takes it back unless it has left by then. */
export function rehearseMoves({ host }: StoreClient, orders: OperatorOrders, durationMs: number): void {
  const give = (kind: 'admin.drain' | 'admin.undrain', share: number) =>
    host.timers.after(share * durationMs, { onTimer: () => orders.give({ kind, node: 'data-1', epoch: 'any' }) }, 0);
  give('admin.drain', 0.1);
  give('admin.undrain', 0.5);
}
