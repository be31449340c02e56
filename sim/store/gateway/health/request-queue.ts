import type { PooledBackend } from './backend-pool.ts';

/** A request whose replicas are all at their limit of open requests. */
export interface QueuedRequest {
  /**
   * One of its replicas has room. Returns whether the request was sent, to that one or another; then it has left the
   * queue.
   */
  onRoom(): boolean;
}

/**
 * Requests that wait for a data node with room: whenever a node ends a request, the one that has waited longest for it
 * is sent.
 *
 * Source: HAProxy's queues, where requests beyond a server's `maxconn` wait for up to `timeout queue`. There, one that
 * no server is bound to waits for any of them; here, for any of its replicas.
 */
export class RequestQueue {
  /** The requests that wait for each data node, in order of arrival. */
  readonly #waiting = new Map<PooledBackend, Set<QueuedRequest>>();

  join(request: QueuedRequest, replicas: readonly PooledBackend[]): void {
    for (const backend of replicas) {
      const waiting = this.#waiting.get(backend);
      if (waiting === undefined) this.#waiting.set(backend, new Set([request]));
      else waiting.add(request);
    }
  }

  /** @param replicas - Those that it joined for. */
  leave(request: QueuedRequest, replicas: readonly PooledBackend[]): void {
    for (const backend of replicas) {
      const waiting = this.#waiting.get(backend);
      waiting?.delete(request);
      if (waiting?.size === 0) this.#waiting.delete(backend);
    }
  }

  /** A request to this data node has ended. */
  freed(backend: PooledBackend): void {
    if (this.#waiting.size === 0) return;
    for (const request of this.#waiting.get(backend) ?? []) if (request.onRoom()) return;
  }
}
