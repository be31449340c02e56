import type { NodeId } from '../../../host.ts';
import type { PlacementNode, ReplicaSet } from '../placement.ts';
import { TakenDomains } from './taken-domains.ts';

/** Nodes of one partition in order of preference, most preferred first. */
export interface Candidates {
  /** Index in the list of nodes of the next most preferred one, each once; −1 after the last. */
  next(): number;
}

/** The `degraded` value of each level. */
const degradations = [undefined, 'zone', 'rack', 'host'] as const;

/**
 * Picks replicas from a stream of candidates so that as few as possible fail together. Each replica is the most
 * preferred node in a zone without a replica; if there is no such zone, in such a rack; then on such a host; then any.
 * If zones must be shared, the one with the fewest replicas is taken, so four replicas in two zones are two and two.
 *
 * With at least as many zones as replicas, a node that joins the stream changes a set only by entering it.
 */
export class Spread {
  readonly #nodes: readonly PlacementNode[];
  /** Created when a second replica is asked for: finding the domains takes longer than building many a placement. */
  #domains: TakenDomains | undefined;
  /** The candidates of the current lookup. */
  readonly #seen: Int32Array;
  #seenCount = 0;

  constructor(nodes: readonly PlacementNode[]) {
    this.#nodes = nodes;
    this.#seen = new Int32Array(nodes.length);
  }

  /**
   * The `count` replicas of one partition.
   *
   * @throws RangeError if `count` is not a whole number from 1 to the number of nodes.
   */
  pick(candidates: Candidates, count: number): ReplicaSet {
    checkCount(count, this.#nodes.length);
    // A single replica needs no spreading.
    if (count === 1) return { nodes: [this.#idOf(candidates.next())] };
    this.#domains ??= new TakenDomains(this.#nodes);
    const domains = this.#domains;
    domains.clear();
    this.#seenCount = 0;
    const nodes: NodeId[] = [];
    let level = 0;
    while (nodes.length < count) {
      let fewest = domains.fewestReplicas(level);
      while (fewest === undefined) fewest = domains.fewestReplicas(++level);
      nodes.push(this.#take(candidates, domains, level, fewest));
    }
    const degraded = degradations[level];
    return degraded === undefined ? { nodes } : { nodes, degraded };
  }

  /**
   * The first `count` candidates without spreading, for rules that define the spread themselves.
   *
   * @throws RangeError as `pick`.
   */
  takeInOrder(candidates: Candidates, count: number): ReplicaSet {
    checkCount(count, this.#nodes.length);
    const places = Array.from({ length: count }, () => candidates.next());
    const nodes = places.map((place) => this.#idOf(place));
    this.#domains ??= new TakenDomains(this.#nodes);
    const domains = this.#domains;
    const degraded = degradations.findLast((_, level) => level > 0 && domains.areShared(places, level - 1));
    return degraded === undefined ? { nodes } : { nodes, degraded };
  }

  /** Takes the most preferred node in an unused domain of this level, in a zone with that many replicas. */
  #take(candidates: Candidates, domains: TakenDomains, level: number, replicas: number): NodeId {
    for (let i = 0; ; i++) {
      const node = i < this.#seenCount ? (this.#seen[i] ?? -1) : candidates.next();
      const id = this.#idOf(node);
      if (i === this.#seenCount) this.#seen[this.#seenCount++] = node;
      if (domains.take(node, level, replicas)) return id;
    }
  }

  #idOf(node: number): NodeId {
    const found = this.#nodes[node];
    if (found === undefined) throw new RangeError('candidates: ended before enough replicas were found');
    return found.id;
  }
}

/** @throws RangeError if so many nodes cannot hold `count` replicas. */
export function checkCount(count: number, nodes: number): void {
  if (Number.isInteger(count) && count >= 1 && count <= nodes) return;
  throw new RangeError(`count: found ${count}, accepted: a whole number from 1 to the number of nodes, ${nodes}`);
}
