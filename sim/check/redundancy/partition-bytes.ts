import type { OperationEvent } from '../../record/operations.ts';
import type { BlockLayout } from '../block-layout.ts';

/** Bytes of the newest versions by partition, by the answers that clients got. */
export class PartitionBytes {
  readonly #layout: BlockLayout;
  readonly #sizes = new Map<string, number>();
  readonly #bytes: number[] = [];
  /** Bytes of all versions that were replaced or deleted. */
  readonly #everReplaced = new SumsSince(0);
  #replaced = new SumsSince(Number.POSITIVE_INFINITY);
  #added = new SumsSince(Number.POSITIVE_INFINITY);
  /** A copy refers to the blocks of its source, which stay in the source's partition and outlive the source. */
  #hasCopies = false;
  #total = 0;

  constructor(layout: BlockLayout) {
    this.#layout = layout;
  }

  /** Bytes of one replica of all partitions. */
  get total(): number {
    return this.#total;
  }

  /** Bytes of one replica. */
  bytes(partition: number): number {
    return this.#bytes[partition] ?? 0;
  }

  /**
   * Mean partition size, weighted by bytes: a node's share varies as much as with equal partitions of this size. 0 if
   * nothing is stored.
   */
  get spreadBytes(): number {
    return this.#total === 0 ? 0 : this.#bytes.reduce((sum, bytes) => sum + bytes * bytes, 0) / this.#total;
  }

  /** Mean bytes of one replica, over the partitions that ever held data. */
  get meanBytes(): number {
    const partitions = this.#bytes.reduce((count) => count + 1, 0);
    return partitions === 0 ? 0 : this.#total / partitions;
  }

  /**
   * Sets the time from which {@link turnover} counts. It is set in advance, since a history of all writes would grow
   * with the run.
   *
   * @param garbageMs - Longest time that the blocks of a replaced or deleted version stay on disk.
   */
  countTurnoverFrom(startMs: number, garbageMs = 0): void {
    this.#replaced = new SumsSince(startMs - garbageMs);
    this.#added = new SumsSince(startMs);
  }

  /**
   * Bytes of one replica that were added, and that were replaced or deleted but may have been on disk still. After the
   * first copy all replaced versions count, since a block is kept while a copy refers to it.
   */
  turnover(partition: number): number {
    return (this.#hasCopies ? this.#everReplaced : this.#replaced).of(partition) + this.#added.of(partition);
  }

  /** A write was acknowledged that made a generation. */
  onWrite({ op, key, sizeBytes }: Pick<OperationEvent, 'op' | 'key' | 'sizeBytes'>, nowMs = 0): void {
    const stored = op === 'delete' ? undefined : sizeBytes;
    const before = this.#sizes.get(key);
    if (op === 'copy') this.#hasCopies = true;
    if (before !== undefined)
      this.#layout.forEach(key, before, (partition, bytes) => {
        this.#everReplaced.add(partition, bytes, nowMs);
        this.#replaced.add(partition, bytes, nowMs);
        this.#count(partition, -bytes);
      });
    if (stored !== undefined)
      this.#layout.forEach(key, stored, (partition, bytes) => {
        this.#added.add(partition, bytes, nowMs);
        this.#count(partition, bytes);
      });
    if (stored === undefined) this.#sizes.delete(key);
    else this.#sizes.set(key, stored);
  }

  #count(partition: number, bytes: number): void {
    this.#total += bytes;
    this.#bytes[partition] = this.bytes(partition) + bytes;
  }
}

/** Bytes by partition, from the start of the second that `sinceMs` is in. */
class SumsSince {
  readonly #sinceMs: number;
  readonly #bytes: number[] = [];

  constructor(sinceMs: number) {
    this.#sinceMs = 1_000 * Math.floor(sinceMs / 1_000);
  }

  add(partition: number, bytes: number, nowMs: number): void {
    if (nowMs >= this.#sinceMs) this.#bytes[partition] = this.of(partition) + bytes;
  }

  of(partition: number): number {
    return this.#bytes[partition] ?? 0;
  }
}
