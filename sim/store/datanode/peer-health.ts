import type { Clock, NodeId } from '../../host.ts';
import type { DataNodeConfig } from './config.ts';

/**
 * Peers that could not be reached for a copy recently. Metadata combines the reports of all nodes, since one node's
 * view proves little.
 */
export class PeerHealth {
  readonly #clock: Clock;
  readonly #config: Pick<DataNodeConfig, 'unreachableMs'>;
  readonly #failedAtMs = new Map<NodeId, number>();

  constructor(clock: Clock, config: Pick<DataNodeConfig, 'unreachableMs'>) {
    this.#clock = clock;
    this.#config = config;
  }

  failed(peer: NodeId): void {
    this.#failedAtMs.set(peer, this.#clock.nowMs());
  }

  answered(peer: NodeId): void {
    this.#failedAtMs.delete(peer);
  }

  /** The unreachable peers, sorted by name. */
  get unreachable(): readonly NodeId[] {
    const sinceMs = this.#clock.nowMs() - this.#config.unreachableMs;
    for (const [peer, atMs] of this.#failedAtMs) if (atMs < sinceMs) this.#failedAtMs.delete(peer);
    return [...this.#failedAtMs.keys()].sort();
  }
}
