import type { NodeId } from '../../../host.ts';
import { murmur3, murmur3Word } from '../../hashes/hash.ts';
import type { PlacementNode, PlacementTable } from '../placement.ts';
import { Overlap } from '../shared/domains.ts';

const unassigned = -1;

/**
 * A table of owners. Each replica goes to the emptiest node that keeps it apart from the others. `rows[r]` has replica
 * r of each partition as a position in `nodes`. The table is even over all rows. A new table is filled row by row, so
 * that its first replicas are about as even.
 */
export class DirectoryTable {
  /** The nodes, sorted by id. */
  readonly nodes: readonly PlacementNode[];
  readonly rows: readonly Int32Array[];
  readonly #overlap: Overlap;
  readonly #seeds: Uint32Array;
  /** Replicas on each node. */
  readonly #loads: Int32Array;

  /**
   * @param nodes - In the order of ids.
   * @param kept - The previous table. Replicas on nodes that have left go to other nodes.
   */
  constructor(nodes: readonly PlacementNode[], partitions: number, replicas: number, kept?: PlacementTable) {
    this.nodes = nodes;
    this.#overlap = new Overlap(nodes);
    this.#seeds = Uint32Array.from(nodes, ({ id }) => murmur3(id));
    this.#loads = new Int32Array(nodes.length);
    const places = new Map<NodeId, number>(nodes.map(({ id }, place) => [id, place]));
    const moved = kept?.nodes.map((id) => places.get(id) ?? unassigned) ?? [];
    this.rows = Array.from({ length: Math.min(replicas, nodes.length) }, (_, row) => {
      const old = kept?.rows[row];
      return Int32Array.from(
        { length: partitions },
        (_, partition) => moved[old?.[partition] ?? unassigned] ?? unassigned,
      );
    });
    for (const row of this.rows) for (const place of row) if (place !== unassigned) this.#add(place, 1);
    for (const row of this.rows) this.#fill(row, partitions);
    this.#level();
  }

  toTable(): PlacementTable {
    return { nodes: this.nodes.map(({ id }) => id), rows: this.rows.map((row) => [...row]) };
  }

  #add(place: number, by: number): void {
    this.#loads[place] = (this.#loads[place] ?? 0) + by;
  }

  /** How full a node would be with `more` replicas. */
  #fullness(place: number, more: number): number {
    return ((this.#loads[place] ?? 0) + more) / (this.nodes[place]?.weight ?? 1);
  }

  #holds(partition: number, place: number): boolean {
    return this.rows.some((row) => row[partition] === place);
  }

  #countIn(partition: number): void {
    this.#overlap.clear();
    for (const row of this.rows) {
      const place = row[partition] ?? unassigned;
      if (place !== unassigned) this.#overlap.count(place);
    }
  }

  #fill(row: Int32Array, partitions: number): void {
    for (let partition = 0; partition < partitions; partition++) {
      if (row[partition] !== unassigned) continue;
      this.#countIn(partition);
      const place = this.#emptiest(partition);
      row[partition] = place;
      this.#add(place, 1);
    }
  }

  /**
   * The emptiest of the nodes that keep the replica apart best. Ties are decided by hash, so that no two nodes always
   * share their partitions.
   */
  #emptiest(partition: number): number {
    let best = unassigned;
    let bestCost = 0;
    let bestFullness = 0;
    let bestHash = 0;
    for (let place = 0; place < this.nodes.length; place++) {
      if (this.#holds(partition, place)) continue;
      const cost = this.#overlap.cost(place);
      if (best !== unassigned && cost > bestCost) continue;
      const fullness = this.#fullness(place, 1);
      if (best !== unassigned && cost === bestCost && fullness > bestFullness) continue;
      const hash = murmur3Word(partition, this.#seeds[place] ?? 0);
      if (best !== unassigned && cost === bestCost && fullness === bestFullness && hash >= bestHash) continue;
      best = place;
      bestCost = cost;
      bestFullness = fullness;
      bestHash = hash;
    }
    return best;
  }

  /**
   * Moves replicas from the fullest node that can give to the emptiest that can take, as long as that evens them out.
   */
  #level(): void {
    const stuck = new Uint8Array(this.nodes.length);
    const within = new Float64Array(this.nodes.length);
    for (let moves = 0; ; moves++) {
      const from = this.#fullest(stuck);
      if (from === unassigned) return;
      const taker = this.#giveOne(from, murmur3Word(moves, this.#seeds[from] ?? 0), within[from] ?? 0);
      if (taker === unassigned) stuck[from] = 1;
      // A node that was emptier was in a zone that this replica may not go to, and still is.
      else within[from] = this.#fullness(taker, 1);
    }
  }

  #fullest(except: Uint8Array): number {
    let fullest = unassigned;
    for (let place = 0; place < this.nodes.length; place++) {
      if (except[place] === 1) continue;
      if (fullest === unassigned || this.#fullness(place, 0) > this.#fullness(fullest, 0)) fullest = place;
    }
    return fullest;
  }

  /**
   * Moves one replica off `from`, the one that finds the emptiest node, and returns that node; none if there is no such
   * move.
   *
   * @param start - Where in the table the search begins: anywhere, so that moves do not crowd in its first partitions.
   * @param within - A node that is no fuller than this is accepted at once.
   */
  #giveOne(from: number, start: number, within: number): number {
    const partitions = this.rows[0]?.length ?? 0;
    const size = partitions * this.rows.length;
    const enough = Math.max(within, this.#leastFullness());
    let least = this.#fullness(from, 0);
    let chosen = unassigned;
    let taker = unassigned;
    for (let n = 0; n < size && least > enough; n++) {
      const at = (start + n) % size;
      const partition = at % partitions;
      if (this.rows[Math.floor(at / partitions)]?.[partition] !== from) continue;
      this.#countIn(partition);
      this.#overlap.count(from, -1);
      const cost = this.#overlap.cost(from);
      for (let place = 0; place < this.nodes.length; place++) {
        const fullness = this.#fullness(place, 1);
        if (fullness >= least || this.#overlap.cost(place) > cost || this.#holds(partition, place)) continue;
        chosen = at;
        taker = place;
        least = fullness;
      }
    }
    if (chosen === unassigned) return unassigned;
    const partition = chosen % partitions;
    this.rows[Math.floor(chosen / partitions)]?.fill(taker, partition, partition + 1);
    this.#add(from, -1);
    this.#add(taker, 1);
    return taker;
  }

  #leastFullness(): number {
    let least = Number.POSITIVE_INFINITY;
    for (let place = 0; place < this.nodes.length; place++) least = Math.min(least, this.#fullness(place, 1));
    return least;
  }
}
