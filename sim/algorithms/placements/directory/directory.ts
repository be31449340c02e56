import { z } from 'zod';
import { followCopies } from '../fitted-options.ts';
import type { PlacementDefinition } from '../placement.ts';
import { PreferredFirst } from '../shared/preferred-first.ts';
import { DirectoryTable } from './directory-table.ts';

const options = z.strictObject({
  partitions: z
    .int()
    .min(1)
    .max(1_048_576)
    .default(4096)
    .describe(
      'Rows of the table, in a trial by default the store’s number of partitions; partition p has row p modulo this.',
    ),
  replicas: z
    .int()
    .min(1)
    .max(16)
    .default(3)
    .describe(
      'Replicas that the table names, in a trial by default the store’s; any beyond them are drawn by hash and weight.',
    ),
});

export const directory: PlacementDefinition<z.infer<typeof options>> = {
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
  replicasFor: followCopies,
  create(nodes, { partitions, replicas }, before) {
    const table = new DirectoryTable(nodes, partitions, replicas, before);
    const picker = new PreferredFirst(nodes);
    const preferred = new Int32Array(table.rows.length);
    return {
      replicas(partition, count) {
        for (let row = 0; row < preferred.length; row++)
          preferred[row] = table.rows[row]?.[partition % partitions] ?? -1;
        return picker.pick(partition, preferred, count);
      },
      table: () => table.toTable(),
    };
  },
};
