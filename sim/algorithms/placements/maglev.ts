import { z } from 'zod';
import { AlgorithmError } from '../algorithm.ts';
import { envoyEntrant, isPrime, maglevTable } from '../hashes/maglev-table.ts';
import type { PlacementDefinition } from './placement.ts';
import { placementByCircle } from './shared/owner-stream.ts';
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

export const maglev: PlacementDefinition<z.infer<typeof options>> = {
  name: 'maglev',
  summary: 'Google’s Maglev: a table that the nodes fill in turn, each in its own order of preference.',
  source:
    'D. Eisenbud et al., "Maglev: A fast and reliable software network load balancer" (2016); hashes and weights as in Envoy. Further replicas are an extension: the owners of the slots that follow.',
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
    const hashes = new PartitionHashes();
    const slotOf = (partition: number) => hashes.start(partition).next().modulo(tableSize);
    return placementByCircle(nodes, maglevTable(entrants, tableSize), slotOf);
  },
};
