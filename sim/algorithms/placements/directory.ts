import { z } from 'zod';
import type { Placement, PlacementDefinition, PlacementNode, PlacementTable, ReplicaSet } from './placement.ts';
import { DirectoryTable } from './shared/directory-table.ts';
import { PreferredFirst } from './shared/preferred-first.ts';

const options = z.strictObject({
  partitions: z
    .int()
    .min(1)
    .max(1_048_576)
    .default(4096)
    .describe('Rows of the table, ideally the store’s number of partitions; partition p has row p modulo this.'),
  replicas: z
    .int()
    .min(1)
    .max(16)
    .default(3)
    .describe('Replicas that the table names, ideally the store’s; any beyond them are drawn by hash and weight.'),
});

export type DirectoryOptions = z.infer<typeof options>;

class DirectoryPlacement implements Placement {
  readonly #options: DirectoryOptions;
  readonly #table: DirectoryTable;
  readonly #picker: PreferredFirst;
  readonly #preferred: Int32Array;

  constructor(nodes: readonly PlacementNode[], chosen: DirectoryOptions, before?: PlacementTable) {
    this.#options = chosen;
    this.#table = new DirectoryTable(nodes, chosen.partitions, chosen.replicas, before);
    this.#picker = new PreferredFirst(nodes);
    this.#preferred = new Int32Array(this.#table.rows.length);
  }

  replicas(partition: number, count: number): ReplicaSet {
    const { rows } = this.#table;
    for (let row = 0; row < rows.length; row++) {
      this.#preferred[row] = rows[row]?.[partition % this.#options.partitions] ?? -1;
    }
    return this.#picker.pick(partition, this.#preferred, count);
  }

  table(): PlacementTable {
    return this.#table.toTable();
  }
}

export const directory: PlacementDefinition<DirectoryOptions> = {
  name: 'directory',
  summary:
    'An explicit table of owners: each replica is given to the emptiest node that keeps it apart from the others.',
  source:
    'Masters that keep a table and fill the emptiest: S. Ghemawat et al., "The Google File System" (2003), section 4.2; HDFS’s name node. Order within equals: MurmurHash3.',
  complexity: 'Lookup O(replicas); memory O(partitions × replicas), build O(partitions × replicas × nodes).',
  weakness:
    'The table must be kept and agreed on. Built from scratch for other nodes it moves nearly everything; evolved from the last one it moves the least.',
  disruption: 1.25,
  options,
  create: (nodes, chosen, before) => new DirectoryPlacement(nodes, chosen, before),
};
