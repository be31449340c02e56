import type { NodeId } from '../../../host.ts';
import type { PlacementNode, PlacementTable } from '../placement.ts';
import type { Copyset, Copysets } from '../shared/copyset-placement.ts';
import { domainsOf } from '../shared/domains.ts';

/**
 * Copysets made one by one. Each is made for a node that shares data with too few others, from the nodes that share
 * with the fewest, until every node shares with enough. The members of a set are in distinct zones, racks and hosts, as
 * far as there are enough.
 *
 * Source: A. Cidon et al., "Tiered replication" (ATC 2015), algorithm 1; bit-exact with `trepl` (Chartbeat). That stops
 * with an error if the scatter width cannot be reached; here it is as large as the zones allow.
 */
export class GreedyCopysets implements Copysets {
  readonly nodes: readonly PlacementNode[];
  readonly sets: readonly Copyset[];
  readonly #size: number;
  /** For each node and itself, of zone, rack and host. */
  readonly #domains: readonly Int32Array[];
  /** How many distinct domains of each level a set must have. */
  readonly #distinct: readonly number[];
  /** For each node, the nodes that it shares sets with. */
  readonly #companions: readonly Set<number>[];
  readonly #widths: Int32Array;
  readonly #names = new Set<string>();
  /** How many sets were ever made. */
  #made: number;

  /**
   * @param nodes - In the order of ids.
   * @param kept - The result of `toTable`. In the sets of a node that left another takes its place; one that joined
   * gets sets of its own.
   */
  constructor(nodes: readonly PlacementNode[], size: number, scatterWidth: number, kept?: PlacementTable) {
    this.nodes = nodes;
    this.#size = Math.min(size, nodes.length);
    this.#domains = domainsOf(nodes);
    const counts = this.#domains.map((domains) => new Set(domains).size);
    this.#distinct = counts.map((count) => Math.min(count, this.#size));
    this.#companions = nodes.map(() => new Set());
    this.#widths = new Int32Array(nodes.length);
    const [[made = 0] = [], ...rows] = kept?.rows ?? [];
    this.#made = made;
    const sets = kept === undefined ? [] : this.#repaired(kept.nodes, rows);
    this.#grow(sets, this.#wanted(counts, scatterWidth));
    this.sets = sets;
  }

  toTable(): PlacementTable {
    const rows = this.sets.map(({ number, members }) => [number, ...members]);
    return { nodes: this.nodes.map(({ id }) => id), rows: [[this.#made], ...rows] };
  }

  /** The scatter width, capped by the number of possible companions. */
  #wanted(counts: readonly number[], scatterWidth: number): number[] {
    const overlap = this.#domains[counts.findIndex((count) => count >= this.#size)];
    const sizes = new Map<number, number>();
    for (const domain of overlap ?? []) sizes.set(domain, (sizes.get(domain) ?? 0) + 1);
    return this.nodes.map((_, place) => {
      const near = overlap === undefined ? 1 : (sizes.get(overlap[place] ?? 0) ?? 1);
      return Math.min(scatterWidth, this.nodes.length - near);
    });
  }

  #repaired(ids: readonly NodeId[], rows: readonly (readonly number[])[]): Copyset[] {
    const places = new Map<NodeId, number>(this.nodes.map(({ id }, place) => [id, place]));
    const left = rows.map(([number = 0, ...members]) => ({
      number,
      members: members.map((old) => places.get(ids[old] ?? '') ?? -1).filter((place) => place >= 0),
    }));
    const whole = left.filter(({ members }) => members.length === this.#size);
    const sets = whole.flatMap(({ number, members }) => this.#enter(number, members));
    for (const { number, members } of left) {
      if (members.length < this.#size && members.length > 0) sets.push(...this.#enter(number, this.#filled(members)));
    }
    return sets.sort((a, b) => a.number - b.number);
  }

  #grow(sets: Copyset[], widths: readonly number[]): void {
    for (let before = -1; before < sets.length;) {
      before = sets.length;
      widths.forEach((width, place) => {
        if ((this.#widths[place] ?? 0) >= width) return;
        const [set] = this.#enter(this.#made, this.#filled([place]));
        if (set === undefined) return;
        this.#made++;
        sets.push(set);
      });
    }
  }

  /**
   * The members and the nodes that can join them, those that share with the fewest first. Shorter than a set if there
   * are not enough.
   */
  #filled(members: readonly number[]): readonly number[] {
    const set = [...members];
    const least = this.#widths.reduce((fewest, width) => Math.min(fewest, width));
    for (let width = least, seen = 0; seen < this.nodes.length; width++) {
      for (let place = 0; place < this.nodes.length; place++) {
        if (this.#widths[place] !== width) continue;
        seen++;
        if (set.includes(place)) continue;
        set.push(place);
        if (!this.#isApart(set) || this.#names.has(nameOf(set))) set.pop();
        if (set.length === this.#size) return set;
      }
    }
    return set;
  }

  /** Whether a set that these are part of can still have as many domains as it must. */
  #isApart(set: readonly number[]): boolean {
    return this.#domains.every((domains, level) => {
      const found = new Set(set.map((place) => domains[place])).size;
      return found >= (this.#distinct[level] ?? 0) - this.#size + set.length;
    });
  }

  /** Ignores an incomplete or duplicate set. */
  #enter(number: number, members: readonly number[]): Copyset[] {
    const name = nameOf(members);
    if (members.length < this.#size || this.#names.has(name)) return [];
    this.#names.add(name);
    for (const place of members) {
      const companions = this.#companions[place];
      for (const other of members) if (other !== place) companions?.add(other);
      this.#widths[place] = companions?.size ?? 0;
    }
    return [{ number, members: Int32Array.from(members) }];
  }
}

function nameOf(members: readonly number[]): string {
  return [...members].sort((a, b) => a - b).join();
}
