import { z } from 'zod';
import { AlgorithmError } from '../algorithm.ts';
import { envoyEntrant, isPrime, maglevTable } from '../hashes/maglev-table.ts';
import { Word64 } from '../hashes/word64.ts';
import type { PlacementDefinition } from './placement.ts';
import { type OwnerStream, StreamPlacement } from './shared/owner-stream.ts';
import { PartitionHashes } from './shared/partition-hashes.ts';

const options = z.strictObject({
  tableSize: z
    .int()
    .min(2)
    .max(5_000_011)
    .refine(isPrime, 'a prime')
    .default(65_537)
    .describe('Slots of the table, a prime: with 100 times the nodes or more, shares differ by less than 1 %.'),
});

export type MaglevOptions = z.infer<typeof options>;

/** The owners of a partition's slot and of those behind it. */
class SlotOwners implements OwnerStream {
  readonly #table: Int32Array;
  readonly #hashes = new PartitionHashes();
  readonly #hash = new Word64();
  #slot = 0;

  constructor(table: Int32Array) {
    this.#table = table;
  }

  start(partition: number): void {
    this.#hashes.start(partition);
    this.#hashes.next(this.#hash);
    this.#slot = this.#hash.modulo(this.#table.length);
  }

  next(): number {
    const owner = this.#table[this.#slot] ?? 0;
    if (++this.#slot === this.#table.length) this.#slot = 0;
    return owner;
  }
}

export const maglev: PlacementDefinition<MaglevOptions> = {
  name: 'maglev',
  summary: 'Google’s Maglev: a table that the nodes fill in turn, each in its own order of preference.',
  source:
    'D. Eisenbud et al., "Maglev: A fast and reliable software network load balancer" (2016); hashes and weights as in Envoy. Replicas behind the first are ours: the owners of the slots that follow.',
  complexity: 'Lookup O(replicas) expected; memory O(tableSize); build O(tableSize log tableSize) expected.',
  weakness:
    'A join or leave also moves a few slots between the other nodes, and the whole table is built from scratch.',
  disruption: 2,
  options,
  create: (nodes, { tableSize }) => {
    if (nodes.length > tableSize) {
      throw new AlgorithmError({
        family: 'placement',
        algorithm: 'maglev',
        path: 'options.tableSize',
        found: tableSize,
        accepted: `a prime of at least the number of nodes, ${nodes.length}`,
      });
    }
    const entrants = nodes.map(({ id, weight }) => envoyEntrant(id, weight, tableSize));
    return new StreamPlacement(nodes, new SlotOwners(maglevTable(entrants, tableSize)), tableSize);
  },
};
