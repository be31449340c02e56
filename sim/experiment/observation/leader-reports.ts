import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import { ReportedLostBlocks } from '../../record/cluster/reported-losses.ts';
import type { Inherited, StoreEvent } from '../../store/events.ts';

type MoveStarted = Extract<StoreEvent, { kind: 'move-started' }>;

/**
 * Joins the reports of successive metadata leaders into one history. A leader may crash between committing a change and
 * reporting it, or report it only after it was deposed. So each leader first reports the state that it inherits, which
 * fills the gap, and later reports of its predecessors are dropped. Other events pass unchanged.
 */
export class LeaderEventMerger {
  readonly #deliver: (node: NodeId, event: StoreEvent) => void;
  readonly #open = new Map<number, { readonly move: MoveStarted; bytes: number; blocks: number }>();
  readonly #losses = new ReportedLostBlocks();
  #map: ClusterMap | undefined;
  #leader: NodeId | undefined;
  #term = 0;

  constructor(deliver: (node: NodeId, event: StoreEvent) => void) {
    this.#deliver = deliver;
  }

  onEvent(node: NodeId, event: StoreEvent): void {
    switch (event.kind) {
      case 'election':
        if (event.term >= this.#term) [this.#leader, this.#term] = [node, event.term];
        break;
      case 'epoch':
        if (event.inherited && !this.#isDeposed(node)) this.#catchUp(node, event.map, event.inherited);
        if (event.map.epoch > (this.#map?.epoch ?? 0)) this.#map = event.map;
        else if (event.inherited) return;
        // A deposed leader's other maps are delivered, because the checks compare them with its successor's.
        break;
      case 'copied': {
        const open = this.#open.get(event.transferId);
        if (open === undefined) break;
        open.bytes += event.sizeBytes;
        open.blocks++;
        break;
      }
      case 'replica':
      case 'node-state':
      case 'lost':
      case 'move-started':
      case 'move-ended':
        if (this.#isDeposed(node)) return;
        if (event.kind === 'lost') this.#losses.report(event);
        if (event.kind === 'node-state' && event.disk !== undefined) this.#losses.onRegistered(event.node, event.disk);
        if (event.kind === 'move-started') this.#open.set(event.transferId, { move: event, bytes: 0, blocks: 0 });
        if (event.kind === 'move-ended') this.#open.delete(event.transferId);
    }
    this.#deliver(node, event);
  }

  #isDeposed(node: NodeId): boolean {
    return node !== (this.#leader ?? node);
  }

  /**
   * Reports the moves and losses that happened between two leaders. Refills are not in the Raft log, so they end with
   * the leader that ordered them.
   */
  #catchUp(leader: NodeId, map: ClusterMap, { moves, lost }: Inherited): void {
    for (const [transferId, { move, bytes, blocks }] of this.#open) {
      if (moves.some((other) => other.transferId === transferId)) continue;
      const { replicas = [], readers = [] } = map.partitions[move.partition] ?? {};
      const wasJoining = this.#map?.partitions[move.partition]?.joining.includes(move.to);
      const outcome = wasJoining && [...replicas, ...readers].includes(move.to) ? 'done' : 'cancelled';
      this.onEvent(leader, { kind: 'move-ended', transferId, outcome, bytes, blocks, why: 'ended during an election' });
    }
    for (const move of moves) if (!this.#open.has(move.transferId)) this.onEvent(leader, move);
    for (const block of lost) if (!this.#losses.has(block.partition, block.id)) this.onEvent(leader, block);
  }
}
