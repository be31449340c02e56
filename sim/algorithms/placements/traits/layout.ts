import { itemAt, sumOf } from '../../../base/collections.ts';
import { Shares } from '../../traits/shares.ts';
import { NAMINGS, type Naming, type Scale, type Start, type Started } from '../../traits/trait.ts';
import type { Placement, PlacementNode, PlacementTable, ReplicaSet } from '../placement.ts';
import { heldBy, owners } from '../shared/replica-sets.ts';

export interface PlacementStart extends Start {
  /** The cluster got its nodes by a join and a leave, which a stateful placement remembers. */
  readonly hasHistory: boolean;
}

/** Builds a placement from nodes in any order. */
type CreatePlacement = (nodes: readonly PlacementNode[], before?: PlacementTable) => Placement;

export type PlacementSubject = Started<CreatePlacement, PlacementStart>;

const PARTITIONS = 768;

/** Chance alone misplaces about 5 % of the partitions on a dozen nodes. */
export const MISPLACED: Scale = {
  meaning: 'of the replicas are misplaced',
  unit: 'fraction',
  allowance: 0.015,
  good: 0.09,
  poor: 0.18,
};

export const SHORTFALL: Scale = {
  meaning: "of the node's share is missing",
  unit: 'fraction',
  allowance: 0.15,
  good: 0.25,
  poor: 0.6,
};

/** Nodes in one zone and rack, each on a host of its own. */
export function nodesOf(
  { firstNumber }: Start,
  seed: number,
  weights: readonly number[],
  naming: Naming = NAMINGS.numbered,
): PlacementNode[] {
  return weights.map((weight, i) => ({
    id: naming(firstNumber + i, seed),
    weight,
    zone: 'zone-0',
    rack: 'rack-0',
    host: `host-${i}`,
  }));
}

/** The table after the last node has joined, and just before an older node leaves. */
function tableAtStart({ create, start }: PlacementSubject, seed: number, nodes: readonly PlacementNode[]) {
  if (!start.hasHistory) return undefined;
  const all = [{ ...itemAt(nodes, 0), id: NAMINGS.numbered(0, seed), host: 'host-old' }, ...nodes];
  const first = create(all.slice(0, -1)).table?.();
  return first && create(all, first).table?.();
}

/** Where a placement puts some partitions. Their numbers vary with the seed, since some placements ignore names. */
export class PlacementSample {
  readonly nodes: readonly PlacementNode[];
  readonly first: number;
  readonly #subject: PlacementSubject;
  readonly #seed: number;
  readonly #replicas: number;
  readonly #placement: Placement;
  #sets: readonly ReplicaSet[] | undefined;

  constructor(
    subject: PlacementSubject,
    seed: number,
    nodes: readonly PlacementNode[],
    replicas = 1,
    before?: PlacementSample,
  ) {
    this.nodes = nodes;
    this.first = (seed - 1) * PARTITIONS;
    this.#subject = subject;
    this.#seed = seed;
    this.#replicas = replicas;
    const table = before === undefined ? tableAtStart(subject, seed, nodes) : before.#placement.table?.();
    this.#placement = subject.create(nodes, table);
  }

  get sets(): readonly ReplicaSet[] {
    this.#sets ??= owners(this.#placement, PARTITIONS, this.#replicas, this.first);
    return this.#sets;
  }

  /** The replica sets of several times as many partitions, so that a small bias stands out from chance. */
  moreSets(multiple: number): readonly ReplicaSet[] {
    return owners(this.#placement, multiple * PARTITIONS, this.#replicas, multiple * this.first);
  }

  /** The layout after a change of members. A stateful placement gets its table. */
  changedTo(nodes: readonly PlacementNode[]): PlacementSample {
    return new PlacementSample(this.#subject, this.#seed, nodes, this.#replicas, this);
  }

  hasSameOwnersAs(other: PlacementSample): boolean {
    return this.sets.every(({ nodes }, at) => nodes.every((id, rank) => other.sets[at]?.nodes[rank] === id));
  }

  /** Shares by weight alone, so the nodes must be such that zones do not stand in the way. */
  shares(sets = this.sets, nodes = this.nodes): Shares {
    const weight = sumOf(nodes, (node) => node.weight);
    const count = sumOf(sets, (set) => set.nodes.length);
    const shareOf = (node: PlacementNode) => ({
      id: node.id,
      got: heldBy(sets, node.id),
      fair: (count * node.weight) / weight,
    });
    return new Shares('replicas', nodes.map(shareOf));
  }
}
