import { murmur3, murmur3Word } from '../../hashes/hash.ts';
import type { Placement, PlacementNode, PlacementTable, ReplicaSet } from '../placement.ts';
import { PreferredFirst } from './preferred-first.ts';
import { WeightedDraws } from './weighted-draws.ts';

/** Nodes that hold partitions together. */
export interface Copyset {
  /** Stays the same while members are replaced. */
  readonly number: number;
  /** Indices in the list of nodes. */
  readonly members: Int32Array;
}

/** The groups of nodes that hold partitions together; only the loss of a whole one loses data. */
export interface Copysets {
  /** The nodes, sorted by id. */
  readonly nodes: readonly PlacementNode[];
  /** No two of the same members. */
  readonly sets: readonly Copyset[];
  /** State for the successor: the count of sets ever made, then one row per set, starting with its number. */
  toTable(): PlacementTable;
}

/** Keeps sets apart from nodes and partitions. */
const setSeed = murmur3('copyset');

/** The first replica by hash, the others from one of the copysets that its node is in. */
export class CopysetPlacement implements Placement {
  readonly #copysets: Copysets;
  readonly #picker: PreferredFirst;
  readonly #primaries: WeightedDraws;
  /** Numbers of the sets that each node is in. */
  readonly #setsOf: readonly Int32Array[];
  /** Hash seed of each set's score. */
  readonly #setSeeds: Uint32Array;
  /** Hash seed of each node's rank within a set. */
  readonly #nodeSeeds: Uint32Array;
  readonly #preferred: Int32Array;

  /** @param size - Nodes in a copyset. */
  constructor(copysets: Copysets, size: number) {
    const { nodes } = copysets;
    this.#copysets = copysets;
    this.#picker = new PreferredFirst(nodes);
    this.#primaries = new WeightedDraws(
      nodes.map((node) => ({ ...node, weight: 1 })),
      32,
    );
    const setsOf: number[][] = nodes.map(() => []);
    this.#copysets.sets.forEach(({ members }, at) => {
      for (const place of members) setsOf[place]?.push(at);
    });
    this.#setsOf = setsOf.map((numbers) => Int32Array.from(numbers));
    this.#setSeeds = Uint32Array.from(this.#copysets.sets, ({ number }) => murmur3Word(number, setSeed));
    this.#nodeSeeds = Uint32Array.from(nodes, ({ id }) => murmur3(id, setSeed));
    this.#preferred = new Int32Array(Math.min(size, nodes.length));
  }

  replicas(partition: number, count: number): ReplicaSet {
    this.#primaries.start(partition, 1);
    const primary = this.#primaries.next();
    this.#rank(partition, primary, this.#copysets.sets[this.#setFor(partition, primary)]?.members);
    return this.#picker.pick(partition, this.#preferred, count);
  }

  /** Orders the set by hash, primary first. Replacing one member does not reorder the others. */
  #rank(partition: number, primary: number, members: Int32Array | undefined): void {
    this.#preferred.fill(primary);
    let ranked = 1;
    for (const place of members ?? []) {
      if (place === primary) continue;
      const score = murmur3Word(partition, this.#nodeSeeds[place] ?? 0);
      let at = ranked++;
      for (; at > 1 && murmur3Word(partition, this.#nodeSeeds[this.#preferred[at - 1] ?? 0] ?? 0) < score; at--) {
        this.#preferred[at] = this.#preferred[at - 1] ?? 0;
      }
      this.#preferred[at] = place;
    }
  }

  /** The node's set with the highest score for the partition. */
  #setFor(partition: number, primary: number): number {
    let best = -1;
    let bestScore = -1;
    for (const number of this.#setsOf[primary] ?? []) {
      const score = murmur3Word(partition, this.#setSeeds[number] ?? 0);
      if (score <= bestScore) continue;
      best = number;
      bestScore = score;
    }
    return best;
  }

  table(): PlacementTable {
    return this.#copysets.toTable();
  }
}
