import type { OperationEvent } from '../../record/operations.ts';
import type { BlockLayout } from '../block-layout.ts';

/** Bytes of the newest versions by partition, by the answers that clients got. */
export class PartitionBytes {
  readonly #layout: BlockLayout;
  readonly #sizes = new Map<string, number>();
  readonly #bytes: number[] = [];
  /** Bytes of replaced or deleted versions, and of added ones, by partition and second. */
  readonly #replaced: number[][] = [];
  readonly #added: number[][] = [];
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
   * Mean partition size, weighted by bytes: a node's share varies as much as with equal partitions of this size. 0 if nothing is
   * stored.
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
   * Bytes of one replica of what was replaced or deleted since then, in one partition or in all: metadata counts it until it is
   * collected. After the first copy the whole history counts, since a block is kept while a copy refers to it.
   */
  replacedSince(sinceMs: number, partition?: number): number {
    return sumSince(this.#replaced, this.#hasCopies ? 0 : sinceMs, partition);
  }

  addedSince(sinceMs: number, partition?: number): number {
    return sumSince(this.#added, sinceMs, partition);
  }

  /** A write was acknowledged that made a generation. */
  onWrite({ op, key, sizeBytes }: Pick<OperationEvent, 'op' | 'key' | 'sizeBytes'>, nowMs = 0): void {
    const stored = op === 'delete' ? undefined : sizeBytes;
    const before = this.#sizes.get(key);
    if (op === 'copy') this.#hasCopies = true;
    if (before !== undefined)
      this.#layout.forEach(key, before, (partition, bytes) => this.#count(this.#replaced, partition, nowMs, bytes, -1));
    if (stored !== undefined)
      this.#layout.forEach(key, stored, (partition, bytes) => this.#count(this.#added, partition, nowMs, bytes, 1));
    if (stored === undefined) this.#sizes.delete(key);
    else this.#sizes.set(key, stored);
  }

  #count(changes: number[][], partition: number, nowMs: number, bytes: number, sign: 1 | -1): void {
    add(changes, partition, nowMs, bytes);
    this.#total += sign * bytes;
    this.#bytes[partition] = this.bytes(partition) + sign * bytes;
  }
}

function secondOf(ms: number): number {
  return Math.max(0, Math.floor(ms / 1_000));
}

function add(byPartition: number[][], partition: number, nowMs: number, bytes: number): void {
  if (bytes === 0) return;
  byPartition[partition] ??= [];
  const bySecond = byPartition[partition];
  const second = secondOf(nowMs);
  bySecond[second] = (bySecond[second] ?? 0) + bytes;
}

function sumSince(byPartition: readonly (readonly number[])[], sinceMs: number, partition: number | undefined): number {
  if (partition === undefined)
    return byPartition.reduce((sum, _, each) => sum + sumSince(byPartition, sinceMs, each), 0);
  const bySecond = byPartition[partition] ?? [];
  let sum = 0;
  for (let second = secondOf(sinceMs); second < bySecond.length; second++) sum += bySecond[second] ?? 0;
  return sum;
}
