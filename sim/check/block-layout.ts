import { shardBytes } from '../algorithms/codes/code.ts';
import { blockName } from '../algorithms/hashes/hash.ts';

/** Partitions of an object's blocks: a large object has several, and the name of each block gives its partition. */
export class BlockLayout {
  readonly #partitionOf: (name: string) => number;
  readonly #blockBytes: number;
  readonly #code: { readonly dataShards: number };

  constructor(partitionOf: (name: string) => number, blockBytes = Number.POSITIVE_INFINITY, dataShards = 1) {
    this.#code = { dataShards };
    this.#partitionOf = partitionOf;
    this.#blockBytes = blockBytes;
  }

  /** Calls `take` once a block, with its bytes on one node; an empty object counts as one block of no bytes. */
  forEach(key: string, sizeBytes: number, take: (partition: number, bytes: number) => void): void {
    for (let position = 0, leftBytes = sizeBytes; position === 0 || leftBytes > 0; position++) {
      take(this.#partitionOf(blockName(key, position)), shardBytes(this.#code, Math.min(leftBytes, this.#blockBytes)));
      leftBytes -= this.#blockBytes;
    }
  }

  partitionsOf(key: string, sizeBytes: number): ReadonlySet<number> {
    const partitions = new Set<number>();
    this.forEach(key, sizeBytes, (partition) => partitions.add(partition));
    return partitions;
  }
}
