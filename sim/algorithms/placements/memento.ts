import { z } from 'zod';
import { splitMix64 } from '../hashes/splitmix64.ts';
import { Word64 } from '../hashes/word64.ts';
import { jump } from './jump.ts';
import type { PlacementDefinition } from './placement.ts';
import { assignBuckets, bucketTable } from './shared/bucket-owners.ts';
import { checkEqualWeights, unequalWeights } from './shared/equal-weights.ts';
import { placementByHash } from './shared/owner-stream.ts';

interface Replacement {
  /** How many buckets worked right after its removal: those below are where its keys go. */
  readonly replacer: number;
  /** The bucket that was removed before it. */
  readonly removedBefore: number;
}

/** The hash of a key once more, where the last one led to `bucket`, which is gone: a number below `bound`. */
export type HashAgain = (hash: Word64, bucket: number, bound: number) => number;

/**
 * MementoHash: jump consistent hash that remembers the buckets removed from the middle, and nothing else.
 *
 * Source: M. Coluzzi et al., "MementoHash: A stateful, minimal memory, best performing consistent hash algorithm"
 * (2023).
 */
export class Memento {
  /** Includes buckets removed from the middle; this is the count passed to jump. */
  #buckets: number;
  #lastRemoved: number;
  readonly #replacements = new Map<number, Replacement>();

  constructor(buckets: number) {
    this.#buckets = buckets;
    this.#lastRemoved = buckets;
  }

  get size(): number {
    return this.#buckets - this.#replacements.size;
  }

  /** Puts the bucket that was removed last back to work, or a new one at the end where none was, and returns it. */
  add(): number {
    const bucket = this.#lastRemoved;
    const replacement = this.#replacements.get(bucket);
    this.#replacements.delete(bucket);
    this.#lastRemoved = replacement?.removedBefore ?? bucket + 1;
    this.#buckets = Math.max(this.#buckets, bucket + 1);
    return bucket;
  }

  /** @throws RangeError if `bucket` doesn't work, or is the last that does. */
  remove(bucket: number): void {
    if (!(bucket >= 0 && bucket < this.#buckets) || this.#replacements.has(bucket) || this.size === 1) {
      throw new RangeError(`bucket: found ${bucket}, accepted: one of at least two that work`);
    }
    if (this.#replacements.size === 0 && bucket === this.#buckets - 1) {
      this.#buckets = bucket;
    } else {
      this.#replacements.set(bucket, { replacer: this.size - 1, removedBefore: this.#lastRemoved });
    }
    this.#lastRemoved = bucket;
  }

  /** The working bucket of a key. */
  bucketOf(hash: Word64, hashAgain: HashAgain): number {
    let bucket = jump(hash, this.#buckets);
    let replacer = this.#replacer(bucket);
    while (replacer >= 0) {
      bucket = hashAgain(hash, bucket, replacer);
      let next = this.#replacer(bucket);
      while (next >= replacer) {
        bucket = next;
        next = this.#replacer(bucket);
      }
      replacer = next;
    }
    return bucket;
  }

  #replacer(bucket: number): number {
    return this.#replacements.get(bucket)?.replacer ?? -1;
  }
}

const state = new Word64();
const hashed = new Word64();

/** SplitMix64 from the hash with the bucket in its upper half. */
function splitMixAgain(hash: Word64, bucket: number, bound: number): number {
  splitMix64(state.set(hash.high ^ (bucket + 1), hash.low), hashed);
  return hashed.modulo(bound);
}

const options = z.strictObject({ unequalWeights });

export const mementoHash: PlacementDefinition<z.infer<typeof options>> = {
  name: 'memento',
  summary: 'MementoHash: jump consistent hash that remembers which buckets have no node, and where their keys went.',
  source:
    'M. Coluzzi et al., "MementoHash: A stateful, minimal memory, best performing consistent hash algorithm" (2023); the further hashes are SplitMix64’s.',
  complexity:
    'Lookup O(ln buckets + ln²(buckets / nodes)) expected per replica; memory O(most nodes that there ever were).',
  weakness:
    'The order of removals must be kept and agreed on: built from scratch, nodes behind one that left change buckets.',
  disruption: 1.75,
  options,
  create: (nodes, { unequalWeights: choice }, before) => {
    checkEqualWeights('memento', nodes, choice);
    const assignment = assignBuckets(nodes, before);
    const { places, vacant } = assignment;
    const memento = new Memento(places.length);
    for (const bucket of vacant) memento.remove(bucket);
    const placement = placementByHash(assignment.nodes, (hash) => places[memento.bucketOf(hash, splitMixAgain)] ?? 0);
    return Object.assign(placement, { table: () => bucketTable(assignment) });
  },
};
