import { z } from 'zod';
import { hashText } from '../hashes/hash64.ts';
import { Word64 } from '../hashes/word64.ts';
import { xxh64 } from '../hashes/xxh64.ts';
import type { PlacementDefinition } from './placement.ts';
import { checkEqualWeights, unequalWeights } from './shared/equal-weights.ts';
import { FewCheapest, fewFor, type NodeCosts } from './shared/few-cheapest.ts';
import { PartitionHashes } from './shared/partition-hashes.ts';
import { type Candidates, Spread } from './shared/spread.ts';

/**
 * The score of a node for a key, from their 64-bit hashes: the exclusive or of both, mixed by Xorshift*.
 *
 * Source: D. Gryski, go-rendezvous; the mixer is S. Vigna's, "An experimental exploration of Marsaglia's xorshift
 * generators, scrambled" (2014).
 */
export function rendezvousScore(key: Word64, node: Word64, score: Word64): Word64 {
  score.copy(key).xor(node);
  return score.xorShiftRight(12).xorShiftLeft(25).xorShiftRight(27).multiply(0x2545f491, 0x4f6cdd1d);
}

/** The nodes of highest score for a key, in descending order; the first of the list wins a tie. */
export class HighestScores implements Candidates, NodeCosts {
  readonly #nodes: readonly Word64[];
  readonly #order: FewCheapest;
  readonly #score = new Word64();
  #key = new Word64();

  /** @param nodes - Hashes of the nodes. */
  constructor(nodes: readonly Word64[]) {
    this.#nodes = nodes;
    this.#order = new FewCheapest(nodes.length, this);
  }

  /** Starts a lookup that is expected to need at most `few` nodes. `key` must not change meanwhile. */
  start(key: Word64, few: number): void {
    this.#key = key;
    this.#order.start(few);
  }

  next(): number {
    return this.#order.next();
  }

  costOf(node: number): number {
    return -(this.#scoreOf(node).high >>> 0);
  }

  tieOf(node: number): number {
    return -(this.#scoreOf(node).low >>> 0);
  }

  nextWithin(limit: number, from: number): number {
    let node = from;
    while (node < this.#nodes.length && this.costOf(node) > limit) node++;
    return node;
  }

  #scoreOf(node: number): Word64 {
    return rendezvousScore(this.#key, this.#nodes[node] ?? this.#key, this.#score);
  }
}

const options = z.strictObject({ unequalWeights });

export const rendezvous: PlacementDefinition<z.infer<typeof options>> = {
  name: 'rendezvous',
  summary: 'Highest random weight: every node has a score for the partition, and the highest ones own it.',
  source:
    'D. Thaler, C. Ravishankar, "Using name-based mappings to increase hit rates" (1998); scores as in go-rendezvous.',
  complexity: 'Lookup O(nodes); memory O(nodes).',
  weakness:
    'A lookup asks every node, which is slow for thousands of them. Ignores weights; weighted-rendezvous honours them.',
  options,
  create: (nodes, { unequalWeights: choice }) => {
    checkEqualWeights('rendezvous', nodes, choice);
    const hash = xxh64();
    const scores = new HighestScores(nodes.map(({ id }) => hashText(id, hash, new Word64())));
    const spread = new Spread(nodes);
    const hashes = new PartitionHashes();
    return {
      replicas(partition, count) {
        scores.start(hashes.start(partition).next(), fewFor(count));
        return spread.pick(scores, count);
      },
    };
  },
};
