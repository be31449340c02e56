import { z } from 'zod';
import { murmur3, murmur3Word } from '../../hashes/hash.ts';
import { followCopies } from '../fitted-options.ts';
import type { Placement, PlacementDefinition, PlacementNode, PlacementTable } from '../placement.ts';
import { PreferredFirst } from '../shared/preferred-first.ts';
import { type RingBefore, rebalance } from './ring-builder.ts';

const options = z.strictObject({
  partPower: z
    .int()
    .min(0)
    .max(20)
    .default(12)
    .describe(
      'The ring has 2^partPower rows, in a trial by default the store’s partitions; partition p has row p modulo that. With many more rows than partitions, a change of members may move none of those in use.',
    ),
  replicas: z
    .int()
    .min(1)
    .max(16)
    .default(3)
    .describe(
      'Replicas that the ring names, in a trial by default the store’s; any beyond them are drawn by hash and weight.',
    ),
  overload: z
    .number()
    .min(0)
    .default(100)
    .describe(
      'How far a node may exceed its share to keep replicas apart. Swift’s default is 0, but the store always keeps replicas apart, so the ring should plan for it.',
    ),
  rebalances: z
    .int()
    .min(1)
    .max(100)
    .default(5)
    .describe('Most rebalances after a change of members, each moving at most one replica of a partition.'),
  seed: z
    .int()
    .default(0)
    .describe('Seed for breaking ties, by default another for each seed of a trial; each rebalance uses the next.'),
});

export type SwiftRingOptions = z.infer<typeof options>;

/**
 * The preferred replica is drawn by hash, as Swift’s proxy shuffles them. The builder fills the heaviest devices first,
 * so they have far more than their share of its first row.
 */
const turnSeed = murmur3('turn');

function create(nodes: readonly PlacementNode[], chosen: SwiftRingOptions, before?: PlacementTable): Placement {
  const replicas = Math.min(chosen.replicas, nodes.length);
  const next = (ring: RingBefore | undefined) => {
    const seed = chosen.seed + (ring?.version ?? 0);
    return rebalance(nodes, { ...chosen, seed, replicas, minPartHours: 0 }, ring);
  };
  let ring = next(before && ringOf(before));
  for (let more = 1; more < chosen.rebalances && ring.changedParts > 0; more++) ring = next(ring);
  const { rows, parts } = ring.state;
  const picker = new PreferredFirst(nodes);
  const preferred = new Int32Array(replicas);
  return {
    replicas(partition, count) {
      const first = murmur3Word(partition, turnSeed) % replicas;
      for (let row = 0; row < replicas; row++)
        preferred[row] = rows[(first + row) % replicas]?.[partition % parts] ?? -1;
      return picker.pick(partition, preferred, count);
    },
    table: () => ({
      nodes: nodes.map(({ id }) => id),
      rows: [[ring.version, ring.gatherStart], ...rows.map((row) => [...row])],
    }),
  };
}

function ringOf({ nodes, rows: [[version = 0, gatherStart = 0] = [], ...rows] }: PlacementTable): RingBefore {
  return { version, gatherStart, state: { rows, devices: nodes.map((id) => ({ node: { id } })), hours: [] } };
}

export const swiftRing: PlacementDefinition<SwiftRingOptions> = {
  name: 'swift-ring',
  summary:
    'A table built by a plan of how many replicas each zone, rack, host and node should hold, and rebuilt with few moves.',
  source:
    'OpenStack Swift’s ring builder, bit-exact with 2.30.1; its regions, zones, servers and devices are zones, racks, hosts and nodes here, by name. Each change of members counts as made after min_part_hours.',
  complexity:
    'Lookup O(replicas); memory O(2^partPower × replicas), build O(2^partPower × replicas × (zones + racks + hosts + nodes of one)).',
  weakness:
    'The ring must be kept and agreed on. Built from scratch for other nodes it moves nearly everything; evolved it moves little, but each rebalance only one replica of a partition.',
  disruption: 3,
  options,
  replicasFor: followCopies,
  create,
};
