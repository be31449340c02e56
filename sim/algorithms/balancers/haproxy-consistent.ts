import { z } from 'zod';
import type { NodeId } from '../../host.ts';
import { HashRing } from '../placements/shared/hash-ring.ts';
import type { Backend, Balancer, BalancerContext, BalancerDefinition } from './balancer.ts';
import { wholeWeights } from './shared/eligible.ts';
import { fullHash, haproxyHashes } from './shared/haproxy.ts';
import { type HashedTable, hashBalancer } from './shared/hashed-table.ts';

const options = z.strictObject({
  hash: z.enum(['sdbm', 'djb2', 'wt6', 'crc32']).default('sdbm').describe('How keys are hashed.'),
  avalanche: z
    .boolean()
    .default(true)
    .describe('Whether the hash is mixed once more; otherwise keys that differ only at the end cluster.'),
  hashBalanceFactor: z
    .int()
    .refine((factor) => factor === 0 || factor > 100, '0, or more than 100')
    .default(0)
    .describe(
      'Limit on a backend’s requests in flight, in % of its fair share among the eligible backends; 0: no limit.',
    ),
});

export type HaproxyConsistentOptions = z.infer<typeof options>;

const POINTS_PER_WEIGHT = 16;
const POINTS_PER_SERVER = 4096;
/** Fractional weights are scaled so that the largest is this: a resolution of 1/16. */
const MAX_WEIGHT = 16;

/** The points of a server by its number, 1 or more. */
function haproxyPoints(serverNumber: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, node) => fullHash(serverNumber * POINTS_PER_SERVER + node) >>> 0);
}

/**
 * The owner of the *nearer* of the two points around the key's hash. Points of backends that are not eligible are
 * skipped on either side, as if they were not on the ring; HAProxy removes the points of a server that is down. With a
 * bound on load, the pick walks on to the next point of a backend with a free slot. Loads, weights and slots are those
 * of the eligible backends, in their order. HAProxy also counts requests that are still open to servers that are down,
 * and distributes the last few slots by the weights that it started with.
 */
function create(_context: BalancerContext, { hash, avalanche, hashBalanceFactor }: HaproxyConsistentOptions): Balancer {
  let numbers = new Map<NodeId, number>();
  let limits = new Float64Array(0);
  const hasSlot = ({ index, inFlight }: Backend) => inFlight < (limits[index] ?? 0);
  return hashBalancer<HashRing<Backend>>(
    (backends, before) => {
      numbers = numbered(backends, numbers);
      limits = new Float64Array(backends.length);
      const weights = wholeWeights(backends, MAX_WEIGHT);
      const countOf = ({ index }: Backend) => (weights[index] ?? 1) * POINTS_PER_WEIGHT;
      return new HashRing(backends, countOf, ({ id }, count) => haproxyPoints(numbers.get(id) ?? 1, count), before);
    },
    (ring, table, eligible, { key }) => {
      const raw = haproxyHashes[hash](key);
      const position = nearest(ring, table, avalanche ? fullHash(raw) : raw, eligible);
      if (hashBalanceFactor === 0) return table.at(position);
      divideSlots(eligible, hashBalanceFactor, limits);
      return table.at(table.nextWithRoom(position, eligible, hasSlot)) ?? table.at(position);
    },
  );
}

/** Position of the eligible point nearest to a hash, on either side. The preceding point wins a tie. */
function nearest(
  ring: HashRing<Backend>,
  table: HashedTable,
  signedHash: number,
  eligible: readonly Backend[],
): number {
  const hash = signedHash >>> 0;
  const { points } = ring;
  const successor = ring.successor(signedHash);
  const after = table.next(successor, eligible);
  const before = table.previous(successor, eligible);
  const backward = (hash - (points[before] ?? 0)) >>> 0;
  const forward = ((points[after] ?? 0) - hash) >>> 0;
  return backward <= forward ? before : after;
}

/**
 * Writes each eligible backend's slots to `limits`. Their total is `factor` % of the requests in flight, including this
 * one.
 */
function divideSlots(eligible: readonly Backend[], factor: number, limits: Float64Array): void {
  let served = 0;
  let totalWeight = 0;
  for (const { inFlight, weight } of eligible) {
    served += inFlight;
    totalWeight += weight * POINTS_PER_WEIGHT;
  }
  const slots = Math.floor(((served + 1) * factor + 99) / 100);
  const perWeight = Math.floor(slots / totalWeight);
  const rest = slots - perWeight * totalWeight;
  let before = 0;
  for (const { index, weight } of eligible) {
    const whole = weight * POINTS_PER_WEIGHT;
    const ofRest = Math.floor(((before + whole) * rest) / totalWeight) - Math.floor((before * rest) / totalWeight);
    limits[index] = Math.max(1, whole * perWeight + ofRest);
    before += whole;
  }
}

/** Servers keep their numbers. A new server gets the lowest free one. */
function numbered(table: readonly Backend[], before: ReadonlyMap<NodeId, number>): Map<NodeId, number> {
  const kept = table.flatMap(({ id }) => before.get(id) ?? []);
  const taken = new Set(kept);
  let next = 1;
  return new Map(
    table.map(({ id }) => {
      const number = before.get(id);
      if (number !== undefined) return [id, number];
      while (taken.has(next)) next++;
      taken.add(next);
      return [id, next];
    }),
  );
}

export const haproxyConsistent: BalancerDefinition<HaproxyConsistentOptions> = {
  name: 'haproxy-consistent',
  summary:
    'Consistent hashing as HAProxy does it: the nearer of two points of a ring, and the next one with a slot left where load is bounded.',
  source:
    'HAProxy 2.6, lb_chash.c, `hash-type consistent` and `hash-balance-factor`; bit-exact for whole weights up to 256.',
  complexity:
    'Pick O(eligible × √points), or O(backends / eligible) where that is less; memory O(16 × total weight); update O(p) for that many points.',
  weakness:
    'Points come from the number of a server, so gateways that saw nodes join in another order disagree; 16 points leave shares uneven by a quarter.',
  options,
  create,
};
