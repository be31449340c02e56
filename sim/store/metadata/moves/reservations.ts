import type { NodeId } from '../../../host.ts';
import type { MetadataState } from '../state/state.ts';
import type { TransferTable } from './transfer-table.ts';

/**
 * The bytes that open transfers will still write to a node, so that no two of them are planned into the same space.
 * Writes since the node's last heartbeat are not known here, so the node itself decides in the end (`fillTo` of its
 * orders).
 */
export class Reservations {
  readonly #byNode = new Map<NodeId, number>();

  constructor(state: MetadataState, transfers: TransferTable) {
    const reserve = (partition: number, to: NodeId) => this.add(to, state.partition(partition)?.lackedBytes(to) ?? 0);
    for (const { partition, to } of state.moves.values()) reserve(partition, to);
    for (const { kind, partition, to } of transfers.all()) if (kind === 'refill') reserve(partition, to);
  }

  bytes(node: NodeId): number {
    return this.#byNode.get(node) ?? 0;
  }

  add(node: NodeId, bytes: number): void {
    this.#byNode.set(node, this.bytes(node) + bytes);
  }
}
