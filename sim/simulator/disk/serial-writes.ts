import { Fifo } from '../queueing/fifo.ts';
import type { DiskOperation } from './disk-operation.ts';

/**
 * Lets one change of each file reach the disk at a time. The others wait here, where they hold no place that a read
 * needs.
 */
export class PerFileWriteQueue {
  /** The changes behind the one that is under way, by file. */
  readonly #waiting = new Map<string, Fifo<DiskOperation>>();

  /** Whether the operation may go on. If not, {@link next} returns it later. */
  admits(operation: DiskOperation): boolean {
    if (!isChange(operation)) return true;
    const waiting = this.#waiting.get(operation.fileName);
    if (waiting === undefined) this.#waiting.set(operation.fileName, new Fifo());
    else waiting.push(operation);
    return waiting === undefined;
  }

  /** Returns the change that may go on now that `ended` is over. */
  next(ended: DiskOperation): DiskOperation | undefined {
    if (!isChange(ended)) return undefined;
    const next = this.#waiting.get(ended.fileName)?.shift();
    if (next === undefined) this.#waiting.delete(ended.fileName);
    return next;
  }

  clear(): void {
    this.#waiting.clear();
  }
}

function isChange({ kind }: DiskOperation): boolean {
  return kind !== 'read' && kind !== 'list';
}
