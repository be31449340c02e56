import { z } from 'zod';
import { percent } from '../../base/units.ts';
import { murmur3Word } from '../hashes/hash.ts';
import type { PlannedMove, RebalancerDefinition, RebalanceView, Standstill } from './rebalancer.ts';
import { getsOwnZone, holdMs, Layout, type LayoutNode, type LayoutPartition, occupied } from './shared/layout.ts';
import { standstill } from './shared/standstill.ts';

const MAX_DRAWS = 1_000_000;

const options = z.strictObject({
  draws: z
    .int()
    .min(1)
    .max(MAX_DRAWS)
    .default(2)
    .describe('Number of nodes drawn; more draws find the emptiest node more often.'),
  seed: z.int().min(0).default(0).describe('Seed of the draws.'),
  holdMs,
});

type Options = z.output<typeof options>;

function plan(view: RebalanceView, chosen: Options): readonly PlannedMove[] {
  const layout = new Layout(view, chosen.holdMs);
  for (const partition of layout.partitions) {
    const from = partition.owners.find((owner) => !owner.belongs);
    const to = from === undefined ? undefined : draw(layout, partition, from, chosen);
    if (from === undefined || to === undefined) continue;
    layout.plan({ partition, from, to }, `${from.id} is leaving; ${to.id} is the emptiest that was drawn`);
  }
  for (const partition of layout.partitions) {
    if (view.partitions[partition.number]?.bytes !== 0 || !partition.open) continue;
    const [from] = partition.owners.toSorted((a, b) => fullness(b) - fullness(a));
    if (from === undefined) continue;
    const to = draw(layout, partition, from, chosen);
    if (to === undefined || fullness(to, partition.bytes) >= fullness(from)) continue;
    if (layout.crowds({ partition, from, to })) continue;
    layout.plan({ partition, from, to }, `it holds nothing yet, and ${to.id} is emptier than ${from.id}`);
  }
  return layout.moves;
}

function whyNone(view: RebalanceView): Standstill {
  return standstill(
    view,
    () =>
      'this rebalancer never moves old data: it places only partitions that hold nothing yet, and replicas of nodes that leave',
    (node) =>
      `${percent(fullness(node), { decimals: 1 })} full; keeps its replicas (${node.replicas}), ` +
      `and is given only what is new`,
  );
}

/**
 * The emptiest of the nodes drawn from those that keep the replicas in most zones. It may be the same one twice, as in
 * Ozone.
 */
function draw(
  layout: Layout,
  partition: LayoutPartition,
  from: LayoutNode,
  { draws, seed }: Options,
): LayoutNode | undefined {
  const able = layout.nodes.filter((to) => layout.allowsEvacuation({ partition, from, to }));
  const safe = able.filter((to) => !layout.crowds({ partition, from, to }));
  const apart = safe.filter((to) => getsOwnZone({ partition, from, to }));
  const best = [apart, safe].find(({ length }) => length > 0) ?? able;
  const drawn = Array.from(
    { length: draws },
    (_, n) => best[murmur3Word(partition.number, draws * seed + n) % best.length],
  );
  return drawn.reduce((first, next) => (first && next && isEmptier(next, first) ? next : first));
}

/** Shares of disks that differ by less count as one, and the bytes decide. */
const ALIKE = 1e-6;

function isEmptier(node: LayoutNode, other: LayoutNode): boolean {
  const less = fullness(other) - fullness(node);
  return Math.abs(less) > ALIKE ? less > 0 : occupied(node) < occupied(other);
}

function fullness(node: LayoutNode, more = 0): number {
  return (occupied(node) + more) / node.capacityBytes;
}

/**
 * Ozone's placement of new containers: of two nodes drawn at random, the one with less of its disk in use. Existing
 * data stays, so new nodes fill only with new data.
 *
 * A key's partition is given by its hash here, and its owners by the placement. So there is a choice only for
 * partitions that hold nothing yet, and for replicas that must leave their node, for which Ozone asks the same policy.
 * That policy ignores racks, and Ozone's default is another one that does not; here the two nodes are drawn from zones
 * without a replica.
 */
export const powerOfTwo: RebalancerDefinition<Options> = {
  name: 'power-of-two',
  summary:
    'Moves nothing that holds data; what is new, or has to leave its node, goes to the emptier of two drawn ones.',
  source:
    'Apache Ozone: SCMContainerPlacementCapacity and SCMNodeMetric (August 2026); Mitzenmacher, "The power of two choices" (2001)',
  complexity: 'O(new and leaving partitions × nodes) per plan',
  weakness: 'Old data stays uneven forever, and nodes that join get none of it.',
  options,
  create: (_context, chosen) => ({ plan: (view) => plan(view, chosen), whyNone }),
};
