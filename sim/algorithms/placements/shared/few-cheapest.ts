import { CheapestFirst } from './cheapest-first.ts';
import type { Candidates } from './spread.ts';

/** The cost of each node in the current lookup. */
export interface NodeCosts {
  costOf(node: number): number;
  /** Breaks ties in cost, lowest first; the index breaks remaining ties. */
  tieOf(node: number): number;
  /** The first node from `from` on that may cost `limit` or less; the number of nodes if there is none. */
  nextWithin(limit: number, from: number): number;
}

/** How many nodes to look for if this many replicas are wanted: nearly always enough to find distinct zones. */
export function fewFor(replicas: number): number {
  return replicas === 1 ? 1 : 4 * replicas;
}

/** Below this multiple of `few` nodes, a full sort is as fast. */
const worthwhile = 4;

/**
 * Nodes in ascending order of cost, of which usually only a few are needed. These are found in one pass that skips
 * expensive nodes by a cheap bound. The others are sorted only once the few are used up.
 */
export class FewCheapest implements Candidates {
  readonly #nodes: number;
  readonly #costs: NodeCosts;
  #few = new Int32Array(0);
  #fewCosts = new Float64Array(0);
  /** How many of the few have been found, and how many nodes were given out. */
  #found = 0;
  #given = 0;
  #wanted = 0;
  #order: CheapestFirst | undefined;

  constructor(nodes: number, costs: NodeCosts) {
    this.#nodes = nodes;
    this.#costs = costs;
  }

  /** Starts a lazy lookup that is expected to need at most `few` nodes. */
  start(few: number): void {
    this.#wanted = few * worthwhile < this.#nodes ? few : 0;
    this.#found = 0;
    this.#given = 0;
  }

  next(): number {
    if (this.#given === 0 && this.#wanted > 0) this.#find();
    const given = this.#given++;
    if (given < this.#found) return this.#few[given] ?? -1;
    this.#order ??= new CheapestFirst(this.#nodes);
    if (given === this.#found) this.#putInOrder(this.#order);
    return this.#order.next();
  }

  #find(): void {
    if (this.#few.length < this.#wanted) {
      this.#few = new Int32Array(this.#wanted);
      this.#fewCosts = new Float64Array(this.#wanted);
    }
    let limit = Number.POSITIVE_INFINITY;
    for (let node = 0; ; node++) {
      node = this.#costs.nextWithin(limit, node);
      if (node >= this.#nodes) return;
      this.#enter(node, this.#costs.costOf(node));
      if (this.#found === this.#wanted) limit = this.#fewCosts[this.#found - 1] ?? limit;
    }
  }

  /** Puts a node in its place among the few; the last one drops out if there are more than wanted. */
  #enter(node: number, cost: number): void {
    const few = this.#few;
    const costs = this.#fewCosts;
    if (this.#found < this.#wanted) this.#found++;
    else if (!this.#isBefore(node, cost, this.#found - 1)) return;
    let at = this.#found - 1;
    for (; at > 0 && this.#isBefore(node, cost, at - 1); at--) {
      few[at] = few[at - 1] ?? 0;
      costs[at] = costs[at - 1] ?? 0;
    }
    few[at] = node;
    costs[at] = cost;
  }

  /** Whether a node comes before one of the few, all of which have lower places. */
  #isBefore(node: number, cost: number, at: number): boolean {
    const other = this.#fewCosts[at] ?? 0;
    return cost < other || (cost === other && this.#costs.tieOf(node) < this.#costs.tieOf(this.#few[at] ?? 0));
  }

  #putInOrder(order: CheapestFirst): void {
    for (let node = 0; node < this.#nodes; node++) {
      order.costs[node] = this.#costs.costOf(node);
      order.ties[node] = this.#costs.tieOf(node);
    }
    order.start();
    for (let skipped = 0; skipped < this.#found; skipped++) order.next();
  }
}
