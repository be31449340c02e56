import type { NodeId } from '../../host.ts';
import type { StoreClient } from '../../store/client/client.ts';

/**
 * Counts the requests that crashed clients lose. Such a client reports nothing, but the traffic still hands it
 * requests, which stay open forever, so the growth of its open requests is the loss.
 */
export class DownClients {
  readonly #down = new Map<NodeId, { readonly client: StoreClient; reported: number }>();
  readonly #onLost: (id: NodeId, requests: number) => void;

  constructor(onLost: (id: NodeId, requests: number) => void) {
    this.#onLost = onLost;
  }

  onEnded(id: NodeId, client: StoreClient): void {
    if (this.#down.get(id)?.client !== client) this.#down.set(id, { client, reported: 0 });
    this.report();
  }

  onStarted(id: NodeId): void {
    this.report();
    this.#down.delete(id);
  }

  /** Reports the requests that crashed clients have lost since the previous call. */
  report(): void {
    for (const [id, down] of this.#down) {
      if (down.client.open > down.reported) this.#onLost(id, down.client.open - down.reported);
      down.reported = down.client.open;
    }
  }
}
