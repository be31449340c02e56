import type { EventSink, StoreEvent } from '../events.ts';
import type { BlockAt } from '../model.ts';
import type { BlockEntry } from './disk/block-index.ts';
import type { BlockLog } from './disk/log.ts';
import { LogWrite } from './disk/log-write.ts';

/** Tombstones in one append. */
const BATCH_BLOCKS = 1_024;

export type RemovalReason = Extract<StoreEvent, { kind: 'block-removed' }>['why'];

/** Removes many blocks on metadata's order, in batches. Blocks that are not here count as removed. */
export class Removal extends LogWrite {
  readonly #log: BlockLog;
  readonly #blocks: readonly BlockAt[];
  readonly #why: RemovalReason;
  readonly #events: EventSink;
  readonly #onEnded: (removed: boolean) => void;
  #state: 'removing' | 'settling' = 'removing';
  #next = 0;
  #batch: BlockEntry[] = [];

  constructor(log: BlockLog, blocks: readonly BlockAt[], why: RemovalReason, onEnded: (removed: boolean) => void) {
    super();
    this.#log = log;
    this.#blocks = blocks;
    this.#why = why;
    this.#events = log.host.trace;
    this.#onEnded = onEnded;
  }

  start(): void {
    this.#removeBatch();
  }

  #removeBatch(): void {
    const found = new Set<BlockEntry>();
    while (this.#next < this.#blocks.length && found.size < BATCH_BLOCKS) {
      const block = this.#blocks[this.#next];
      this.#next += 1;
      const entry = block === undefined ? undefined : this.#log.index.get(block.partition, block.id);
      if (entry !== undefined) found.add(entry);
    }
    const batch = [...found];
    this.#batch = batch;
    if (batch.length > 0 && this.#why === 'dropped') this.#log.drop(batch, this);
    else if (batch.length > 0) this.#log.remove(batch, this);
    else {
      // Tombstones of another removal may still be on their way to the disk.
      this.#state = 'settling';
      this.#log.settle(this);
    }
  }

  override onDurable(): void {
    if (this.#state === 'settling') this.#onEnded(true);
    else super.onDurable();
  }

  protected override onStored(): void {
    for (const { id, partition } of this.#batch) {
      this.#events.emit({ kind: 'block-removed', id, partition, why: this.#why });
    }
    this.#removeBatch();
  }

  protected override onNoSpace(): void {
    this.#onEnded(false);
  }

  protected override undo(): void {
    this.#log.undoRemove(this.#batch);
  }
}
