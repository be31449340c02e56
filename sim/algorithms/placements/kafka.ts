import { z } from 'zod';
import { byName } from '../../base/names.ts';
import type { PlacementDefinition, PlacementNode } from './placement.ts';
import { inNaturalOrder } from './shared/by-name.ts';
import { checkEqualWeights, unequalWeights } from './shared/equal-weights.ts';
import { StreamPlacement } from './shared/owner-stream.ts';

const options = z.strictObject({ unequalWeights });

/** The first nodes of all zones, then the second ones, and so on: zones by name, nodes by number. */
function alternated(nodes: readonly PlacementNode[]): PlacementNode[] {
  const met = new Map<string, number>();
  const ranked = inNaturalOrder(nodes).map((node) => {
    const round = met.get(node.zone) ?? 0;
    met.set(node.zone, round + 1);
    return { node, round };
  });
  ranked.sort((a, b) => a.round - b.round || byName(a.node.zone, b.node.zone));
  return ranked.map(({ node }) => node);
}

export const kafka: PlacementDefinition<z.infer<typeof options>> = {
  name: 'kafka',
  summary:
    'First replicas go round over nodes of alternating zones, the others follow at a distance that grows with each round.',
  source:
    'Apache Kafka, `AdminUtils.assignReplicasToBrokers`, from broker 0 on; its racks are zones here. Where replicas outnumber zones, Kafka takes the next broker of any rack, and here the emptiest zone has its turn.',
  complexity: 'Lookup O(nodes) at worst, O(replicas) where zones are of one size; memory O(nodes).',
  weakness:
    'Made for new topics: a join or leave moves nearly all of the data. Zones of few nodes get as much as those of many.',
  disruption: Number.POSITIVE_INFINITY,
  options,
  create: (nodes, { unequalWeights: choice }) => {
    checkEqualWeights('kafka', nodes, choice);
    const zones = new Set(nodes.map(({ zone }) => zone)).size;
    const { length } = nodes;
    let partition = 0;
    let replica = 0;
    return new StreamPlacement(alternated(nodes), length, {
      start(number) {
        partition = number;
        replica = -1;
      },
      next() {
        if (++replica === 0 || length === 1) return partition % length;
        const shift = Math.floor(partition / length) * zones;
        return (partition + 1 + ((shift + replica - 1) % (length - 1))) % length;
      },
    });
  },
};
