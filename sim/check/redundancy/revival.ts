import type { NodeId } from '../../host.ts';
import type { FaultRecord } from '../../record/schema.ts';
import { Check } from '../check.ts';

/** Maximum number of recent block removals that are remembered, divided evenly among the nodes. */
const MAX_REMOVED = 240_000;
/**
 * The fraction of a full set that is kept when old removals are evicted. Eviction is batched, since V8 finds a set's
 * first element by walking past all deleted ones.
 */
const KEPT_SHARE = 7 / 8;

/** A block that was removed, and existed again when its node started. */
interface Revived {
  readonly node: NodeId;
  readonly id: string;
  readonly atMs: number;
}

/** The ids of all blocks of a node's current or last process. */
export type NodeBlocksLookup = (node: NodeId) => Iterable<string>;

/**
 * Checks that a block that a data node has removed from its log does not reappear after a restart. Clients need not
 * notice, since ids are never used twice, but the space is lost, and later code might refer to the block.
 */
export class BlockResurrectionCheck extends Check {
  readonly id = 'I16-blocks';
  readonly statement = 'A block that a data node has removed does not reappear after a restart.';
  readonly #blocksOn: NodeBlocksLookup;
  readonly #removed = new Map<NodeId, Set<string>>();
  /** Nodes whose process has not read its log yet. */
  readonly #starting = new Set<NodeId>();
  /** Nodes with corrupted disks. They are not judged, since the corruption may have destroyed tombstones. */
  readonly #corrupted = new Set<NodeId>();
  readonly #revived: Revived[] = [];

  constructor(blocksOn: NodeBlocksLookup) {
    super();
    this.#blocksOn = blocksOn;
  }

  onRemoved(node: NodeId, id: string): void {
    let removed = this.#removed.get(node);
    if (removed === undefined) {
      removed = new Set();
      this.#removed.set(node, removed);
    }
    removed.add(id);
    const most = MAX_REMOVED / this.#removed.size;
    if (removed.size <= most) return;
    for (const oldest of removed) {
      if (removed.size <= KEPT_SHARE * most) return;
      removed.delete(oldest);
    }
  }

  /** Forgets a block's removal, since the node has durably stored the block again. */
  onAccepted(node: NodeId, id: string): void {
    this.#removed.get(node)?.delete(id);
  }

  onStarted(node: NodeId): void {
    this.#starting.add(node);
  }

  /**
   * Forgets the removals of blocks that an ending process holds again, since even unsynced writes may survive a crash.
   */
  onEnded(node: NodeId): void {
    this.#starting.delete(node);
    const removed = this.#removed.get(node);
    if (removed !== undefined) for (const id of this.#blocksOn(node)) removed.delete(id);
  }

  /** Looks for removed blocks on a restarted node. The node has a lease now, so it has finished reading its log. */
  onServing(node: NodeId, nowMs: number): void {
    if (!this.#starting.delete(node)) return;
    const removed = this.#removed.get(node);
    if (removed === undefined || removed.size === 0 || this.#corrupted.has(node)) return;
    this.tally.pass(removed.size);
    for (const id of this.#blocksOn(node)) if (removed.has(id)) this.#revived.push({ node, id, atMs: nowMs });
  }

  /** Reports the blocks that reappeared, except on disks that lied about syncs and so may have lost the tombstones. */
  close(faults: readonly FaultRecord[]): void {
    const liars = new Set(faults.flatMap(({ kind, targets }) => (kind === 'lying-sync' ? targets : [])));
    for (const { node, id, atMs } of this.#revived) {
      if (liars.has(node)) continue;
      this.tally.failAt(
        { timeMs: atMs, node, key: id, event: 'lease' },
        `${node} started and holds block ${id} again, which it had removed`,
      );
    }
  }

  onCorrupted(node: NodeId): void {
    this.#corrupted.add(node);
  }

  onDestroyed(node: NodeId): void {
    this.#removed.delete(node);
    this.#corrupted.delete(node);
  }

  protected details(): [string, string] {
    return [
      `${this.tally.evaluated} removed blocks were still gone after a start`,
      'no data node started anew after it had removed anything',
    ];
  }
}
