import { z } from 'zod';
import { ln } from '../../base/math.ts';
import { Word64 } from '../hashes/word64.ts';
import { rendezvousScore } from '../placements/rendezvous.ts';
import type { Backend, Balancer, BalancerDefinition, PickRequest } from './balancer.ts';
import { firstOf } from './shared/eligible.ts';
import { textHashes } from './shared/text-hash.ts';

const options = z.strictObject({
  hash: z.enum(['xxh64', 'fnv1a-64', 'siphash24']).default('xxh64').describe('How backends and keys are hashed.'),
});

export type RendezvousOptions = z.infer<typeof options>;

/**
 * Each of the eligible backends has a score for the key; the highest wins, the first of equals. The score mixes the
 * hashes of key and id by an xorshift* step. Where the eligible backends differ in weight, the score is read as a
 * number u in (0, 1), and the highest −weight / ln u wins, which among equal weights is the same one but for the lowest
 * bits. Nothing but the eligible counts: the table is never walked.
 */
class Rendezvous implements Balancer {
  readonly #hashOf: (text: string, into: Word64) => Word64;
  readonly #key = new Word64();
  readonly #score = new Word64();
  /** Hash of each backend's id, by table index. */
  readonly #hashes: Word64[] = [];

  constructor(hash: RendezvousOptions['hash']) {
    this.#hashOf = textHashes[hash];
  }

  update(backends: readonly Backend[]): void {
    for (const { id, index } of backends) this.#hashes[index] = this.#hashOf(id, new Word64());
  }

  pick(eligible: readonly Backend[], request: PickRequest): Backend {
    let best = firstOf(eligible);
    if (eligible.length === 1) return best;
    let isWeighted = false;
    for (const { weight } of eligible) isWeighted ||= weight !== best.weight;
    this.#hashOf(request.key, this.#key);
    let bestHigh = -1;
    let bestLow = 0;
    for (const backend of eligible) {
      const score = rendezvousScore(this.#key, this.#hashes[backend.index] ?? this.#key, this.#score);
      let high = score.high >>> 0;
      let low = score.low >>> 0;
      if (isWeighted) {
        // 52 random bits in the middle of their interval: never 0 nor 1.
        high = backend.weight / -ln((high * 0x100000 + (low >>> 12) + 0.5) / 0x10000000000000);
        low = 0;
      }
      if (high < bestHigh || (high === bestHigh && low <= bestLow)) continue;
      best = backend;
      bestHigh = high;
      bestLow = low;
    }
    return best;
  }

  onDone(): void {}
}

export const rendezvous: BalancerDefinition<RendezvousOptions> = {
  name: 'rendezvous',
  summary: 'Highest random weight: of the eligible backends, the one that scores highest for the key.',
  source:
    'D. Thaler, C. Ravishankar, "Using name-based mappings to increase hit rates" (1998); scores bit-exact with go-rendezvous; weights as in C. Schindelhauer, G. Schomaker (2005).',
  complexity: 'Pick O(eligible), and a logarithm each where weights differ; memory O(backends).',
  weakness: 'Blind to load; slow if very many backends are eligible.',
  options,
  create: (_context, chosen) => new Rendezvous(chosen.hash),
};
