import type { TraceEvent } from '../../host.ts';
import type { SimulatedNode } from '../../simulator/node.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { areLinked } from '../cluster/links.ts';

/** The events after which {@link isStoreDown} may answer otherwise, besides the start and end of faults. */
const TURNING_POINTS: ReadonlySet<string> = new Set([
  'process-started',
  'process-ended',
  'process-paused',
  'process-resumed',
  'disk-opened',
  'election',
]);

export function mayStopOrResumeStore({ kind }: TraceEvent): boolean {
  return TURNING_POINTS.has(kind);
}

/**
 * Whether no client can read any object: it reaches no metadata leader with a majority, or no gateway with enough data
 * nodes for one block. Thin traffic has too few requests to show that.
 */
export function isStoreDown({ world, metadataViews, metadataIds, newestMetadata }: Cluster): boolean {
  const linkedTo = (a: SimulatedNode) => (b: SimulatedNode) => areLinked(world, a, b);
  const running = (role: string) => world.nodes().filter(({ spec, state }) => spec.role === role && state === 'up');
  const members = running('metadata').filter(answers);
  const leaders = members.filter(
    (node) => metadataViews.get(node.id)?.leads && 2 * members.filter(linkedTo(node)).length > metadataIds.length,
  );
  const informed = members.filter((node) => leaders.some(linkedTo(node)));
  const data = running('data').filter((node) => answers(node) && readsItsDisk(node));
  const needed = newestMetadata?.map.dataShards ?? 1;
  const clients = running('client').filter((client) => informed.some(linkedTo(client)));
  // This runs in each tick, so it stops at the first gateway that serves, instead of testing all links of all gateways.
  return !running('gateway').some(
    (gateway) => answers(gateway) && clients.some(linkedTo(gateway)) && data.filter(linkedTo(gateway)).length >= needed,
  );
}

function answers({ service, firewalls }: SimulatedNode): boolean {
  return service !== undefined && !firewalls.active.some(({ refusesAll }) => refusesAll);
}

function readsItsDisk({ disk }: SimulatedNode): boolean {
  return !disk.overlays.active.some(({ failedReads }) => failedReads?.share === 1);
}
