import type { EventSink, StoreEvent } from '../../events.ts';
import type { PartitionInventory } from '../disk/block-index.ts';

type Via = Extract<StoreEvent, { kind: 'map-seen' }>['via'];

/**
 * Refuses writers with an old cluster map. Once a partition has accepted a write of an epoch, or was dropped as of one,
 * it accepts nothing of an older epoch. A new registration raises the limit of all partitions to its epoch, so the
 * process need not store what it knew before a crash.
 */
export class EpochFence {
  readonly #events: EventSink;
  /** The newest epoch that this node knows of. */
  known = 0;
  #floor = 0;

  constructor(events: EventSink) {
    this.#events = events;
  }

  /** Metadata has sent an epoch. */
  learn(epoch: number): void {
    this.#see(epoch, 'refresh');
  }

  onRegistered(epoch: number): void {
    this.learn(epoch);
    if (epoch > this.#floor) this.#floor = epoch;
  }

  /** May a write under `epoch` go ahead? If so, older ones may not any more. */
  admit(inventory: PartitionInventory, epoch: number): boolean {
    if (epoch < this.oldest(inventory)) return false;
    inventory.writeEpoch = epoch;
    this.#see(epoch, 'push');
    return true;
  }

  /** The oldest epoch under which a write to the partition is accepted. */
  oldest(inventory: PartitionInventory): number {
    return Math.max(this.#floor, inventory.writeEpoch);
  }

  /** This node was ordered to fill the partition. */
  claim(inventory: PartitionInventory): void {
    inventory.claimedEpoch = Math.max(inventory.claimedEpoch, this.known);
  }

  /**
   * May the partition be dropped as of `epoch`? Not if this node was made an owner, or has accepted a write, under a
   * newer one: then the order is a late repetition. If it may, writers with an older map are fenced off.
   */
  admitDrop(inventory: PartitionInventory, epoch: number): boolean {
    if (epoch < inventory.writeEpoch || epoch < inventory.claimedEpoch) return false;
    inventory.writeEpoch = epoch;
    this.learn(epoch);
    return true;
  }

  #see(epoch: number, via: Via): void {
    if (epoch <= this.known) return;
    this.known = epoch;
    this.#events.emit({ kind: 'map-seen', epoch, via });
  }
}
