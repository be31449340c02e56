import type { NodeId } from '../../host.ts';
import type { BlockRef } from '../model.ts';
import type { BlockEntry } from './disk/block-index.ts';
import type { BlockLog } from './disk/log.ts';
import { LogWrite } from './disk/log-write.ts';

/** Exactly one of the two is called for each block. */
export interface LoadHandler {
  /** The block is durable. */
  onLoaded(): void;
  onRefused(node: NodeId): void;
}

/** Appends a block with a new id to the log. It is no request, so it does not count as traffic. */
export function loadBlock(log: BlockLog, block: BlockRef, bytes: Uint8Array, handler: LoadHandler): void {
  if (!log.admits(block, bytes)) return handler.onRefused(log.host.id);
  const write = new LoadWrite(log, handler);
  write.entry = log.put(block, 1, bytes, write);
}

class LoadWrite extends LogWrite {
  entry: BlockEntry | undefined;
  readonly #log: BlockLog;
  readonly #handler: LoadHandler;

  constructor(log: BlockLog, handler: LoadHandler) {
    super();
    this.#log = log;
    this.#handler = handler;
  }

  protected override onStored(): void {
    this.#handler.onLoaded();
  }

  protected override onNoSpace(): void {
    this.#handler.onRefused(this.#log.host.id);
  }

  protected override undo(): void {
    if (this.entry !== undefined) this.#log.undoPut(this.entry, undefined);
  }
}
