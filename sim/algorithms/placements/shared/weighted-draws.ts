import { ln } from '../../../base/math.ts';
import { murmur3, murmur3Word, nextHashOfAtLeast } from '../../hashes/hash.ts';
import type { PlacementNode } from '../placement.ts';
import { FewCheapest, type NodeCosts } from './few-cheapest.ts';
import type { Candidates } from './spread.ts';

/** More than rounding can take from a cost. */
const slack = 1 + 1e-12;

/**
 * Nodes in an order drawn by hash and weight for each number. Every node draws a deterministic u in (0, 1), and the
 * least −ln u / w comes first. That is an exponential draw of rate w, so each node comes first with the probability of
 * its share of the weight.
 * If nodes leave, the others keep their order.
 *
 * The logarithm costs more than everything else, and −ln u ≥ 1 − u. So a node that cannot be among the best few by that
 * bound is skipped.
 */
export class WeightedDraws implements Candidates, NodeCosts {
  readonly #weights: readonly number[];
  readonly #largestWeight: number;
  readonly #seeds: readonly number[];
  /** Seeds of a second hash, for draws of more than 32 bits. */
  readonly #lowSeeds: readonly number[] | undefined;
  readonly #order: FewCheapest;
  #number = 0;

  /**
   * @param nodes - In the order of ids, which decides ties.
   * @param bits - Random bits of a draw.
   */
  constructor(nodes: readonly PlacementNode[], bits: 32 | 52) {
    this.#weights = nodes.map(({ weight }) => weight);
    this.#largestWeight = this.#weights.reduce((most, weight) => Math.max(most, weight), 0);
    this.#seeds = nodes.map(({ id }) => murmur3(id, 0) | 0);
    this.#lowSeeds = bits === 32 ? undefined : nodes.map(({ id }) => murmur3(id, 1) | 0);
    this.#order = new FewCheapest(nodes.length, this);
  }

  /** Begins the order of a number, of which hardly more than `few` nodes will be asked for. */
  start(number: number, few: number): void {
    this.#number = number;
    this.#order.start(few);
  }

  next(): number {
    return this.#order.next();
  }

  costOf(node: number): number {
    return -ln(this.#drawOf(node)) / (this.#weights[node] ?? 0);
  }

  tieOf(): number {
    return 0;
  }

  nextWithin(limit: number, from: number): number {
    const reach = limit * this.#largestWeight * slack;
    const least = Math.max(0, Math.floor(0xffffffff * (1 - reach)));
    return nextHashOfAtLeast(this.#number, this.#seeds, from, least);
  }

  /** A node's uniform draw. It lies in the middle of its interval, so it is never 0 or 1. */
  #drawOf(node: number): number {
    const high = murmur3Word(this.#number, this.#seeds[node] ?? 0);
    if (this.#lowSeeds === undefined) return (high + 0.5) / 0x100000000;
    const low = murmur3Word(this.#number, this.#lowSeeds[node] ?? 0);
    return (high * 0x100000 + (low >>> 12) + 0.5) / 0x10000000000000;
  }
}
