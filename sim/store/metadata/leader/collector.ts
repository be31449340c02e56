import type { NodeId } from '../../../host.ts';
import type { NodeCommand } from '../../messages/node.ts';
import type { BlockAt } from '../state/commands.ts';
import type { Garbage, Partition } from '../state/partition.ts';
import type { Leader } from './leader.ts';

const maxPerCommand = 256;
const maxPerEntry = 1_024;

/**
 * Has data nodes delete what is no longer needed: blocks of replaced and deleted versions once they are old enough, and copies of
 * former owners. Garbage is forgotten only when every holder has confirmed the deletion. So a node that was away still deletes
 * its blocks when it returns, and no deleted object comes back.
 */
export class Collector {
  readonly #leader: Leader;
  /** By block: the nodes that have confirmed its deletion. */
  readonly #confirmed = new Map<string, NodeId[]>();
  /** Garbage that arose later was not ordered to be deleted, so no node has confirmed it. */
  orderedUpToMs = Number.NEGATIVE_INFINITY;

  constructor(leader: Leader) {
    this.#leader = leader;
  }

  round(): void {
    this.#orderDrops();
    this.#orderDeletes();
    this.#forget();
  }

  /** A node has carried out a command. @returns the partitions that it has dropped. */
  onDone(node: NodeId, command: NodeCommand): number | undefined {
    if (command.kind === 'drop-partition') return command.partition;
    if (command.kind !== 'delete-blocks' || command.why === 'orphan') return undefined;
    for (const { id } of command.blocks) this.#confirmed.set(id, [...(this.#confirmed.get(id) ?? []), node]);
    return undefined;
  }

  /** Whether any node has deleted garbage that is not forgotten yet. */
  get hasConfirmations(): boolean {
    return this.#confirmed.size > 0;
  }

  /** Whether the node has reported to this leader that the garbage is deleted there. */
  hasConfirmed(node: NodeId, id: string): boolean {
    return this.#confirmed.get(id)?.includes(node) === true;
  }

  #orderDrops(): void {
    const { state, outbox, ids } = this.#leader;
    for (const partition of state.partitions) {
      for (const node of partition.dropping) {
        if (!state.nodes.isUp(node) || isDropping(outbox.waiting(node), partition.number)) continue;
        const { epoch } = state.map;
        outbox.add(node, { kind: 'drop-partition', commandId: ids.next(), partition: partition.number, epoch });
      }
    }
  }

  #orderDeletes(): void {
    const { state, outbox, ids } = this.#leader;
    const batches = new Map<NodeId, BlockAt[]>();
    for (const { partition, garbage } of this.#due()) {
      this.orderedUpToMs = Math.max(this.orderedUpToMs, garbage.sinceMs);
      for (const node of partition.holders()) {
        if (!state.nodes.isUp(node) || this.hasConfirmed(node, garbage.id)) continue;
        const batch = batches.get(node) ?? [];
        if (batch.length < maxPerCommand) batch.push({ id: garbage.id, partition: partition.number });
        batches.set(node, batch);
      }
    }
    for (const [node, blocks] of batches) {
      if (isDeleting(outbox.waiting(node))) continue;
      outbox.add(node, { kind: 'delete-blocks', commandId: ids.next(), blocks });
    }
  }

  #forget(): void {
    const { state, clock } = this.#leader;
    const blocks: BlockAt[] = [];
    for (const { partition, garbage } of this.#due()) {
      const everywhere = partition.holders().every((node) => this.hasConfirmed(node, garbage.id));
      if (everywhere) blocks.push({ id: garbage.id, partition: partition.number });
    }
    const [oldest] = state.objects.tombstones.values();
    const hasExpiredTombstone =
      oldest !== undefined &&
      oldest.pendingBlocks <= 0 &&
      clock.nowMs() - oldest.sinceMs > this.#leader.settings.tombstoneMs;
    if (blocks.length === 0 && !hasExpiredTombstone) return;
    for (const { id } of blocks) this.#confirmed.delete(id);
    // One entry a round would fall behind the writes of a large cluster.
    do {
      this.#leader.propose({ kind: 'garbage.collected', atMs: clock.nowMs(), blocks: blocks.splice(0, maxPerEntry) });
    } while (blocks.length > 0);
  }

  /** Garbage is kept in the order in which it arose, so the first that is too young ends the search. */
  *#due(): Generator<{ readonly partition: Partition; readonly garbage: Garbage }, void> {
    const dueMs = this.#leader.clock.nowMs() - this.#leader.settings.garbageGraceMs;
    for (const partition of this.#leader.state.partitions) {
      if (partition.garbage.size === 0) continue;
      for (const garbage of partition.garbage.values()) {
        if (garbage.sinceMs > dueMs) break;
        yield { partition, garbage };
      }
    }
  }
}

function isDropping(commands: Iterable<NodeCommand>, partition: number): boolean {
  for (const command of commands) if (command.kind === 'drop-partition' && command.partition === partition) return true;
  return false;
}

function isDeleting(commands: Iterable<NodeCommand>): boolean {
  for (const command of commands) if (command.kind === 'delete-blocks' && command.why !== 'orphan') return true;
  return false;
}
