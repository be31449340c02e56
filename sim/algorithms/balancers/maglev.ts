import { z } from 'zod';
import { envoyEntrant, isPrime, type MaglevEntrant, maglevTable } from '../hashes/maglev-table.ts';
import { Word64 } from '../hashes/word64.ts';
import { compareIds } from '../placements/shared/hash-ring.ts';
import type { Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { firstOf } from './shared/eligible.ts';
import { EnvoyBoundedLoad, hashBalanceFactorOption } from './shared/envoy-bounded-load.ts';
import { hashBalancer } from './shared/hashed-table.ts';
import { textHashes } from './shared/text-hash.ts';

const options = z.strictObject({
  tableSize: z
    .int()
    .min(3)
    .max(5_000_011)
    .refine(isPrime, 'a prime')
    .default(65_537)
    .describe('M, slots of the table, a prime; 100 or more a backend keep shares within 1 %.'),
  hash: z
    .enum(['xxh64', 'siphash24-maglev'])
    .default('xxh64')
    .describe(
      'How backends get their permutations: as in Envoy, or as in go-maglev. Keys are always hashed with XXH64.',
    ),
  hashBalanceFactor: hashBalanceFactorOption,
});

export type MaglevOptions = z.infer<typeof options>;

const hash = new Word64();

/**
 * The permutation of a backend by its name, by the hash functions of Envoy (two seeds) or go-maglev (two halves of one
 * hash).
 */
export function maglevPermutation(
  name: string,
  size: number,
  kind: MaglevOptions['hash'],
): Omit<MaglevEntrant, 'weight'> {
  if (kind === 'xxh64') return envoyEntrant(name, 1, size);
  textHashes[kind](name, hash);
  return { offset: (hash.high >>> 0) % size, skip: ((hash.low >>> 0) % (size - 1)) + 1 };
}

/**
 * The backend of the first slot at or after the key's whose backend is eligible. Slots that follow each other have
 * owners as if at random, so the keys of a missing backend spread over all others. Envoy builds a new table instead
 * when a host's health changes, and hashes again for a retry. Here the eligible backends differ from key to key.
 */
function create(_context: BalancerContext, { tableSize, hash: kind, hashBalanceFactor }: MaglevOptions): Balancer {
  const bound = new EnvoyBoundedLoad(hashBalanceFactor);
  return hashBalancer(
    (backends) => {
      const byId = backends.toSorted(compareIds);
      // Envoy works with shares of the total weight, and their rounding decides some turns.
      const total = byId.reduce((sum, { weight }) => sum + weight, 0);
      const entrants = byId.map(({ id, weight }) => ({
        ...maglevPermutation(id, tableSize, kind),
        weight: weight / total,
      }));
      return { owners: maglevTable(entrants, tableSize).map((turn) => byId[turn]?.index ?? 0) };
    },
    (_slots, table, eligible, { key }) => {
      const position = table.next(textHashes.xxh64(key, hash).modulo(tableSize), eligible);
      // The search fails only if there are more backends than slots.
      return bound.choose(table.at(position) ?? firstOf(eligible), hash, eligible);
    },
  );
}

export const maglev: BalancerDefinition<MaglevOptions> = {
  name: 'maglev',
  summary: 'Consistent hashing by one lookup in a table that backends fill in turn: even shares, nearly minimal moves.',
  source:
    'D. Eisenbud et al., "Maglev" (NSDI 2016); tables bit-exact with Envoy (MAGLEV, with its weights and hashBalanceFactor) and go-maglev.',
  complexity:
    'Pick O(eligible × √slots), or O(backends / eligible) where that is less; memory O(tableSize); update O(tableSize × log tableSize).',
  weakness:
    'Blind to load; a change of the table moves a few keys of backends that stayed; more backends than slots get nothing.',
  options,
  create,
};
