import { z } from 'zod';
import type { PlacementDefinition, PlacementNode } from './placement.ts';
import { byName } from './shared/by-name.ts';
import { checkEqualWeights, unequalWeights } from './shared/equal-weights.ts';
import { type OwnerStream, StreamPlacement } from './shared/owner-stream.ts';

const options = z.strictObject({ unequalWeights });

export type KafkaOptions = z.infer<typeof options>;

/** The first nodes of all zones, then the second ones, and so on: zones by name, nodes by number. */
function alternated(nodes: readonly PlacementNode[]): PlacementNode[] {
  const met = new Map<string, number>();
  const ranked = byName(nodes).map((node) => {
    const round = met.get(node.zone) ?? 0;
    met.set(node.zone, round + 1);
    return { node, round };
  });
  ranked.sort((a, b) => a.round - b.round || (a.node.zone < b.node.zone ? -1 : 1));
  return ranked.map(({ node }) => node);
}

/** The node whose turn it is, and those behind it, of which more are left out with each round over all nodes. */
class ShiftedTurns implements OwnerStream {
  readonly #nodes: number;
  readonly #zones: number;
  #first = 0;
  #shift = 0;
  #given = 0;

  constructor(nodes: number, zones: number) {
    this.#nodes = nodes;
    this.#zones = zones;
  }

  start(partition: number): void {
    this.#first = partition % this.#nodes;
    this.#shift = Math.floor(partition / this.#nodes) * this.#zones;
    this.#given = 0;
  }

  next(): number {
    const behind = this.#given++;
    if (behind === 0 || this.#nodes === 1) return this.#first;
    return (this.#first + 1 + ((this.#shift + behind - 1) % (this.#nodes - 1))) % this.#nodes;
  }
}

export const kafka: PlacementDefinition<KafkaOptions> = {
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
    return new StreamPlacement(alternated(nodes), new ShiftedTurns(nodes.length, zones), nodes.length);
  },
};
