import { sumOf } from '../../../base/collections.ts';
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
  readonly #state: MetadataState;
  readonly #incoming: ReadonlyMap<NodeId, readonly { readonly partition: number }[]>;

  constructor(state: MetadataState, transfers: TransferTable) {
    const refills = transfers.all().filter(({ kind }) => kind === 'refill');
    this.#state = state;
    this.#incoming = Map.groupBy([...state.moves.values(), ...refills], ({ to }) => to);
  }

  /** The sum takes a pass over the blocks that the node lacks, and most planning rounds ask about no node. */
  bytes(node: NodeId): number {
    const known = this.#byNode.get(node);
    if (known !== undefined) return known;
    const incoming = this.#incoming.get(node) ?? [];
    const bytes = sumOf(incoming, ({ partition }) => this.#state.partition(partition)?.lackedBytes(node) ?? 0);
    this.#byNode.set(node, bytes);
    return bytes;
  }

  add(node: NodeId, bytes: number): void {
    this.#byNode.set(node, this.bytes(node) + bytes);
  }
}
