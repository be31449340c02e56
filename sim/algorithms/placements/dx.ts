import { z } from 'zod';
import { crc32cWord } from '../hashes/hash.ts';
import type { PlacementDefinition } from './placement.ts';
import { assignBuckets, bucketTable, checkBucketLimit } from './shared/bucket-owners.ts';
import { checkEqualWeights, unequalWeights } from './shared/equal-weights.ts';
import { hashesPerNode, StreamPlacement } from './shared/owner-stream.ts';
import { type HashSequence, PartitionHashes } from './shared/partition-hashes.ts';

/**
 * Limits a walk. A hash sequence may enter a cycle that misses all working slots; the authors' code would then loop
 * forever.
 */
const drawsPerSlot = 64;

/**
 * DxHash: an array of slots, of which some work. A key walks a pseudo-random sequence of slots, its own, up to the
 * first that works.
 *
 * Source: C. Dong, F. Wang, "DxHash: A scalable consistent hashing based on the pseudo-random sequence" (2021).
 */
export class DxSlots {
  readonly #works: Uint8Array;

  /** Slots 0 to `working` − 1 work. */
  constructor(slots: number, working: number) {
    this.#works = new Uint8Array(slots).fill(1, 0, working);
  }

  add(slot: number): void {
    this.#works[slot] = 1;
  }

  remove(slot: number): void {
    this.#works[slot] = 0;
  }

  /**
   * The next slot of a key that works. At least one must work.
   *
   * @param after - The slot that the walk came to before; −1 for the start.
   */
  slotOf(sequence: HashSequence, after = -1): number {
    return this.#walk(sequence, after, 1);
  }

  /** The slot for a new node: the first vacant one on a walk. There must be one. */
  vacantSlotOf(sequence: HashSequence): number {
    return this.#walk(sequence, -1, 0);
  }

  #walk(sequence: HashSequence, after: number, wanted: 0 | 1): number {
    const slots = this.#works.length;
    let slot = after === -1 ? sequence.first(slots) : sequence.again(after, slots);
    for (let left = slots * drawsPerSlot; this.#works[slot] !== wanted; left--) {
      slot = left > 0 ? sequence.again(slot, slots) : (slot + 1) % slots;
    }
    return slot;
  }
}

/** The sequence of a 32-bit key by CRC-32C, as in the authors' code. */
export class DxSequence implements HashSequence {
  #key = 0;
  #register = 0;
  #hash = 0;

  key(key: number): this {
    this.#key = key >>> 0;
    this.#register = (Math.imul(key, 421757) + 1) | 0;
    return this;
  }

  first(bound: number): number {
    this.#hash = this.#key;
    return this.again(0, bound);
  }

  again(_slot: number, bound: number): number {
    this.#hash = crc32cWord(0, this.#hash, this.#register);
    return this.#hash % bound;
  }
}

const options = z.strictObject({
  slots: z
    .int()
    .min(1)
    .max(0x100000)
    .refine((slots) => (slots & (slots - 1)) === 0, 'a power of two')
    .nullable()
    .default(null)
    .describe(
      'Slots of the array, a power of two; null: two to four per node at first, doubled when the array is full.',
    ),
  unequalWeights,
});

export const dxHash: PlacementDefinition<z.infer<typeof options>> = {
  name: 'dx',
  summary:
    'DxHash: each key has a pseudo-random sequence of slots, and its owners are the first on it that have a node.',
  source:
    'C. Dong, F. Wang, "DxHash: A scalable consistent hashing based on the pseudo-random sequence" (2021); hashes as in the authors’ code.',
  complexity: 'Lookup O(slots / nodes) expected per replica; memory O(slots).',
  weakness:
    'Slow where few of the slots have a node; when all have one their number is doubled, which moves half of the data.',
  options,
  create: (nodes, { slots, unequalWeights: choice }, before) => {
    checkEqualWeights('dx', nodes, choice);
    const assignment = assignBuckets(nodes, before);
    const { places, vacant } = assignment;
    const [size = 2 * places.length] = before?.rows.at(-1) ?? [];
    const chosen = slots ?? powerOfTwo(Math.max(size, places.length));
    checkBucketLimit('dx', 'slots', chosen, assignment);
    const working = new DxSlots(chosen, places.length);
    for (const slot of vacant) working.remove(slot);
    const hashes = new PartitionHashes();
    const sequence = new DxSequence();
    let slot = -1;
    const placement = new StreamPlacement(assignment.nodes, nodes.length * hashesPerNode, {
      start(partition) {
        sequence.key(hashes.start(partition).next().low);
        slot = -1;
      },
      next() {
        slot = working.slotOf(sequence, slot);
        return places[slot] ?? 0;
      },
    });
    return Object.assign(placement, { table: () => bucketTable(assignment, chosen) });
  },
};

function powerOfTwo(least: number): number {
  let power = 1;
  while (power < least) power *= 2;
  return power;
}
