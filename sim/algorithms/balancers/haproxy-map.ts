import { z } from 'zod';
import { greatestCommonDivisor } from '../../base/math.ts';
import type { Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { wholeWeights } from './shared/eligible.ts';
import { fullHash, haproxyHashes } from './shared/haproxy.ts';
import { hashBalancer } from './shared/hashed-table.ts';

const options = z.strictObject({
  hash: z.enum(['sdbm', 'djb2', 'wt6', 'crc32']).default('sdbm').describe('How keys are hashed.'),
  avalanche: z.boolean().default(false).describe('Whether the hash is mixed once more.'),
});

export type HaproxyMapOptions = z.infer<typeof options>;

/**
 * HAProxy's static map: as many slots as the weights, divided by their greatest common divisor, sum up to; evenly
 * interleaved.
 */
export function haproxyMap(weights: readonly number[]): Int32Array {
  const divisor = weights.reduce(greatestCommonDivisor, 0);
  const parts = weights.map((weight) => weight / divisor);
  const total = parts.reduce((sum, part) => sum + part, 0);
  const scores = new Float64Array(parts.length);
  return Int32Array.from({ length: total }, () => {
    let best = 0;
    let most = Number.NEGATIVE_INFINITY;
    parts.forEach((part, place) => {
      const score = (scores[place] ?? 0) + part;
      scores[place] = score;
      const rounds = Math.floor((score + total) / total);
      if (rounds <= most) return;
      most = rounds;
      best = place;
    });
    scores[best] = (scores[best] ?? 0) - total;
    return best;
  });
}

/**
 * The backend of the first slot at or after the key's, modulo the size of the map, whose backend is eligible. HAProxy
 * builds a new map when a server goes down, which moves nearly all keys. Here the eligible backends differ from key to
 * key, and only the keys of the missing one move.
 */
function create(_context: BalancerContext, { hash, avalanche }: HaproxyMapOptions): Balancer {
  return hashBalancer(
    (backends) => ({ owners: haproxyMap(wholeWeights(backends)) }),
    ({ owners }, table, eligible, { key }) => {
      const raw = haproxyHashes[hash](key);
      return table.at(table.next(((avalanche ? fullHash(raw) : raw) >>> 0) % owners.length, eligible));
    },
  );
}

export const haproxyMapBased: BalancerDefinition<HaproxyMapOptions> = {
  name: 'haproxy-map',
  summary: 'Hash modulo a map of slots in which backends are interleaved by weight.',
  source: 'HAProxy 2.6, lb_map.c, `hash-type map-based`; bit-exact for whole weights up to 256.',
  complexity:
    'Pick O(eligible × √slots), or O(backends / eligible) where that is less; memory O(total weight); update O(backends × total weight).',
  weakness: 'A change of the table moves nearly every key; a slow update where weights have no common divisor.',
  options,
  create,
};
