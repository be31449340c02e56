import type { NodeId } from '../../host.ts';
import type { ProcessLifecycleEvent } from '../../simulator/events.ts';
import type { StoreClient } from '../../store/client/client.ts';
import type { Cluster } from '../cluster/cluster.ts';

/**
 * Counts the requests that crashed clients lose. Such a client reports nothing, but the traffic still hands it
 * requests, which stay open forever, so the growth of its open requests is the loss.
 */
export class CrashedClientLossCounter {
  readonly #down = new Map<NodeId, { readonly client: StoreClient; reported: number }>();
  readonly #onLost: (id: NodeId, requests: number) => void;

  constructor(onLost: (id: NodeId, requests: number) => void) {
    this.#onLost = onLost;
  }

  /** Notes that a process has started or ended, if it is a client's. */
  onEvent(id: NodeId, { kind }: ProcessLifecycleEvent, { world, nodes, clients }: Cluster): void {
    if (world.node(id).spec.role !== 'client' || (kind !== 'process-started' && kind !== 'process-ended')) return;
    const client = clients[nodes.filter(({ role }) => role === 'client').findIndex((node) => node.id === id)];
    if (kind === 'process-ended' && client !== undefined && this.#down.get(id)?.client !== client)
      this.#down.set(id, { client, reported: 0 });
    this.report();
    if (kind === 'process-started') this.#down.delete(id);
  }

  /** Reports the requests that crashed clients have lost since the previous call. */
  report(): void {
    for (const [id, down] of this.#down) {
      if (down.client.open > down.reported) this.#onLost(id, down.client.open - down.reported);
      down.reported = down.client.open;
    }
  }
}
