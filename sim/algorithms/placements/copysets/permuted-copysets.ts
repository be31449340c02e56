import type { NodeId } from '../../../host.ts';
import { murmur3, murmur3Word } from '../../hashes/hash.ts';
import type { PlacementNode, PlacementTable } from '../placement.ts';
import type { Copyset, Copysets } from '../shared/copyset-placement.ts';
import { Overlap } from '../shared/domains.ts';

/** Copysets cut from permutations of all nodes. */
export class PermutedCopysets implements Copysets {
  readonly nodes: readonly PlacementNode[];
  readonly sets: readonly Copyset[];
  readonly #overlap: Overlap;
  readonly #seeds: Uint32Array;
  readonly #size: number;
  readonly #permutations: number;
  /** How many sets were ever made. */
  #made: number;

  /**
   * Cuts permutations of the nodes into sets of `size`. If the rest of a permutation cannot fill a set with full
   * spread, the set borrows nodes that are already used.
   *
   * Source: A. Cidon et al., "Copysets" (ATC 2013), section 4.
   *
   * @param nodes - In the order of ids.
   * @param kept - The result of `toTable`. A node that left is replaced in each of its sets; one that joined gets as
   * many new sets as there are permutations; all other sets stay.
   */
  constructor(nodes: readonly PlacementNode[], size: number, permutations: number, kept?: PlacementTable) {
    this.nodes = nodes;
    this.#overlap = new Overlap(nodes);
    this.#seeds = Uint32Array.from(nodes, ({ id }) => murmur3(id));
    this.#size = Math.min(size, nodes.length);
    this.#permutations = permutations;
    const [[made = 0] = [], ...sets] = kept?.rows ?? [];
    this.#made = made;
    this.sets = distinct(kept === undefined ? this.#cut() : this.#amend(kept.nodes, sets));
  }

  toTable(): PlacementTable {
    const rows = this.sets.map(({ number, members }) => [number, ...members]);
    return { nodes: this.nodes.map(({ id }) => id), rows: [[this.#made], ...rows] };
  }

  #cut(): Copyset[] {
    const sets: Copyset[] = [];
    for (let permutation = 0; permutation < this.#permutations; permutation++) {
      const order = this.#shuffled(permutation);
      const used = new Uint8Array(order.length);
      for (const first of order)
        if (used[first] === 0) sets.push({ number: this.#made++, members: this.#filled([first], order, used) });
    }
    return sets;
  }

  #amend(nodes: readonly NodeId[], kept: readonly (readonly number[])[]): Copyset[] {
    const places = new Map<NodeId, number>(this.nodes.map(({ id }, place) => [id, place]));
    const moved = nodes.map((id) => places.get(id) ?? -1);
    const old = new Set(moved);
    const sets = kept.map(([number = 0, ...members]) => {
      const left = members.map((place) => moved[place] ?? -1).filter((place) => place >= 0);
      if (left.length === this.#size) return { number, members: Int32Array.from(left) };
      return { number, members: this.#filled(left, this.#shuffled(number), new Uint8Array(this.nodes.length)) };
    });
    for (let place = 0; place < this.nodes.length; place++) {
      if (old.has(place)) continue;
      const companions = new Uint8Array(this.nodes.length);
      for (let n = 0; n < this.#permutations; n++) {
        const number = this.#made++;
        sets.push({ number, members: this.#filled([place], this.#shuffled(number), companions) });
      }
    }
    return sets;
  }

  #shuffled(number: number): Int32Array {
    const hashes = Float64Array.from(this.#seeds, (seed, place) => murmur3Word(number, seed) * 0x100000 + place);
    return Int32Array.from(hashes.sort(), (hash) => hash % 0x100000);
  }

  /**
   * Fills a set with the nodes that keep it apart best, unused ones first, then in the given order, and marks all as
   * used.
   */
  #filled(members: readonly number[], order: Int32Array, used: Uint8Array): Int32Array {
    const set = [...members];
    this.#overlap.clear();
    for (const place of set) this.#overlap.count(place);
    while (set.length < this.#size) {
      const place = this.#best(set, order, used);
      this.#overlap.count(place);
      set.push(place);
    }
    for (const place of set) used[place] = 1;
    return Int32Array.from(set);
  }

  #best(set: readonly number[], order: Int32Array, used: Uint8Array): number {
    let best = -1;
    let bestCost = 0;
    for (const place of order) {
      if (set.includes(place)) continue;
      const cost = this.#overlap.cost(place) * 2 + (used[place] ?? 0);
      if (best >= 0 && cost >= bestCost) continue;
      best = place;
      bestCost = cost;
      if (cost === 0) break;
    }
    return best;
  }
}

/** Drops duplicate sets, keeping the oldest. */
function distinct(sets: readonly Copyset[]): Copyset[] {
  const seen = new Set<string>();
  return sets.filter(({ members }) => {
    const name = [...members].sort((a, b) => a - b).join();
    if (seen.has(name)) return false;
    seen.add(name);
    return true;
  });
}
