import { splitMix64 } from '../../hashes/splitmix64.ts';
import { Word64 } from '../../hashes/word64.ts';

/**
 * The 64-bit hashes of one partition, as many as are asked for: the numbers of SplitMix64 from a state that is the
 * partition's own. The states of two partitions differ in the upper half alone and those of two steps in the lower,
 * so that no two partitions have a hash in common before 2^32 of them.
 */
export class PartitionHashes {
  readonly #state = new Word64();
  readonly #hash = new Word64();

  start(partition: number): this {
    this.#state.set(partition, 0x9d39247e);
    return this;
  }

  /** The next call overwrites the result. */
  next(): Word64 {
    splitMix64(this.#state, this.#hash);
    return this.#hash;
  }
}

/** A key's sequence of bounded hashes, for algorithms that rehash. */
export interface HashSequence {
  /** The first one, 0 to `bound` − 1. */
  first(bound: number): number;
  /** The next one, after the previous one hit the removed `bucket`. */
  again(bucket: number, bound: number): number;
}
