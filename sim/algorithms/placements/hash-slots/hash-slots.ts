import { z } from 'zod';
import type { NodeId } from '../../../host.ts';
import type { PlacementDefinition, PlacementNode, PlacementTable } from '../placement.ts';
import { PreferredFirst } from '../shared/preferred-first.ts';
import { slotCount, slotOfKey } from './crc16.ts';
import { createSlots, rebalanceSlots } from './redis-slots.ts';

const options = z.strictObject({
  threshold: z
    .number()
    .positive()
    .lt(100)
    .default(2)
    .describe('Percent by which a node may be off its share before slots are moved; redis-cli’s own is 2.'),
});

/** Run-length encoding of the slots: lengths, then owners. */
function toTable(nodes: readonly PlacementNode[], places: Int32Array): PlacementTable {
  const lengths: number[] = [];
  const owners: number[] = [];
  for (const place of places) {
    if (place !== owners.at(-1)) owners.push(place);
    lengths[owners.length - 1] = (lengths[owners.length - 1] ?? 0) + 1;
  }
  return { nodes: nodes.map(({ id }) => id), rows: [lengths, owners] };
}

/** Nodes that have left are emptied first, as masters of weight 0. */
function rebalanced(
  { nodes, rows: [lengths = [], places = []] }: PlacementTable,
  ordered: readonly PlacementNode[],
  threshold: number,
): readonly NodeId[] {
  const ids = new Set(ordered.map(({ id }) => id));
  const owners = places.flatMap((place, run) => Array<NodeId>(lengths[run] ?? 0).fill(nodes[place] ?? ''));
  const owning = new Set(owners);
  const leaving = nodes.filter((id) => !ids.has(id) && owning.has(id)).map((id) => ({ id, weight: 0 }));
  return rebalanceSlots(owners, [...ordered, ...leaving], threshold);
}

export const hashSlots: PlacementDefinition<z.infer<typeof options>> = {
  name: 'hash-slots',
  summary: 'Partitions hash to 16,384 slots, and a table says which node owns each slot.',
  source:
    'Redis cluster specification (CRC16) and redis-cli, which valkey-cli is equal to: create, then rebalance by weight. Redis gives each owner replicas of its own; here, where all nodes own slots, the further replicas of a slot are drawn by hash and weight (copysets of scatterWidth replicas − 1 are like Redis’ shards).',
  complexity: 'Lookup O(1) for the owner, O(nodes) for all further replicas; memory O(slots + nodes).',
  weakness:
    'Slots, not bytes, are even. Built from scratch for other nodes it moves most slots; evolved as redis-cli does it moves the least, but tolerates imbalance within the threshold.',
  disruption: 1.5,
  options,
  create: (nodes, { threshold }, before) => {
    const even = createSlots(nodes.map(({ id }) => id));
    const owners = before === undefined ? rebalanceSlots(even, nodes, threshold) : rebalanced(before, nodes, threshold);
    const indices = new Map(nodes.map(({ id }, place) => [id, place]));
    const places = Int32Array.from({ length: slotCount }, (_, slot) => indices.get(owners[slot] ?? '') ?? -1);
    const picker = new PreferredFirst(nodes);
    return {
      replicas(partition, count) {
        const slot = slotOfKey(String(partition));
        return picker.pick(slot, [places[slot] ?? -1], count);
      },
      table: () => toTable(nodes, places),
    };
  },
};
