import type { AdminCommandSender } from '../../experiment/faults/operations/operator-orders.ts';
import { type ClusterSpec, scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import type { NodeId } from '../../host.ts';
import type { StoreClient } from '../../store/client/client.ts';
import type { Load } from '../../traffic/plan.ts';
import type { TrafficRequest } from '../../traffic/request.ts';

/**
 * Node compiles code while it runs, which the model leaves out. So the processes of a trial first run a throwaway
 * cluster, where writes and moves can warm their code without changing what the trial's store holds.
 */

const MIN_GAP_MS = 0.1;
const MAX_DOUBLINGS = 12;
const KEYS = 100;
/** Traffic holds sizes as floats. Code that was compiled for integers is discarded at the first float. */
const SIZES = Float64Array.of(1_000, 4_000, 9_000, 16_000, 30_000, 90_000);
/** Node compiles a function after about a thousand calls, and each data node gets only a part of the puts. */
const READS_PER_PUT = 2;
/** Code that was compiled for gets alone is discarded at the first head. */
const HEAD_EVERY = 11;
/**
 * These puts write about 25 MB for each client and replica. Later ones are tiny, so that a fast machine does not fill
 * its disk.
 */
const FULL_PUTS = 1_000;
const TINY_SIZES = [100, 300];

/**
 * The throwaway cluster, in which the spare processes are data nodes. The scenario's placement may have no room for
 * them.
 */
export function rehearsalCluster(cluster: ClusterSpec, spares: number): ClusterSpec {
  const placement = scenarioSchema.shape.cluster.shape.placement.parse(undefined);
  return { ...cluster, placement, data: { ...cluster.data, count: cluster.data.count + spares, standby: 0 } };
}

export type Request = Pick<TrafficRequest, 'op' | 'key' | 'sizeBytes'>;

/** Reads and writes of a client's own keys. */
export function* readsAndWrites(client: NodeId): Generator<Request, never> {
  const keys = Array.from({ length: KEYS }, (_, i) => `${client}/${i}`);
  const reads = readsOf(keys);
  for (let puts = 0; ; puts++) {
    const sizes = puts < FULL_PUTS ? SIZES : TINY_SIZES;
    yield { op: 'put', key: `${client}/${puts % KEYS}`, sizeBytes: sizes[puts % sizes.length] ?? 0 };
    if (puts >= KEYS) for (let read = 0; read < READS_PER_PUT; read++) yield reads.next().value;
  }
}

/** Reads of the keys in turn. */
export function* readsOf(keys: readonly string[]): Generator<Request, never> {
  for (let i = 1; ; i++)
    yield { op: i % HEAD_EVERY === 0 ? 'head' : 'get', key: keys[i % keys.length] ?? 'warm-up', sizeBytes: 0 };
}

/**
 * A load that keeps the store busy without overloading it: the gap doubles with each open request. A closed loop would
 * do the same, but not through the code that plays an open one.
 *
 * @param nowMs - The clock of the load.
 */
export function atCapacity(
  requests: Iterator<Request, never>,
  durationMs: number,
  nowMs: () => number,
  openRequests: () => number,
): Load {
  const next = () => {
    const atMs = nowMs() + MIN_GAP_MS * (1 << Math.min(openRequests(), MAX_DOUBLINGS));
    const { op, key, sizeBytes } = requests.next().value;
    return atMs < durationMs ? { atMs, op, key, sizeBytes, client: 0 } : undefined;
  };
  return { name: '', source: { next }, durationMs };
}

/** Drains a node, so that data moves, and takes it back unless it has left by then. */
export function rehearseMoves({ host }: StoreClient, orders: AdminCommandSender, durationMs: number): void {
  const give = (kind: 'admin.drain' | 'admin.undrain', share: number) =>
    host.timers.after(share * durationMs, { onTimer: () => orders.give({ kind, node: 'data-1', epoch: 'any' }) }, 0);
  give('admin.drain', 0.1);
  give('admin.undrain', 0.5);
}
