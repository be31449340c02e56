import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { exp, pow } from '../../base/math.ts';
import { type CachedRun, playCached } from '../../testdata/read-caches.ts';

const TOLERANCE = 0.03;

/**
 * Che's approximation of an LRU cache: a key is held if it was read within a time T, at which the cache is just full.
 */
function cheHitRatio(keys: number, exponent: number, room: number): number {
  const weights = Array.from({ length: keys }, (_, rank) => pow(rank + 1, -exponent));
  const total = sum(weights);
  const held = (time: number) => weights.map((weight) => 1 - exp((-weight / total) * time));
  let low = 0;
  let high = 1e9;
  while (high - low > 0.01) {
    const time = (low + high) / 2;
    if (sum(held(time)) < room) low = time;
    else high = time;
  }
  return sum(held(low).map((chance, rank) => (chance * (weights[rank] ?? 0)) / total));
}

async function expectHitRatio(run: CachedRun, predicted: number): Promise<void> {
  const measured = Number((await playCached(run)).figures['cacheHitRatio']?.value);
  expect(Math.abs(measured - predicted), `measured ${measured}, predicted ${predicted}`).toBeLessThan(TOLERANCE);
}

/** These runs have no warm-up, so they also test that the caches start warm. */
describe('the hit ratio of data nodes', () => {
  it.each([
    { room: 60, cluster: { balancer: 'round-robin' }, predicted: 60 / 600 },
    { room: 450, cluster: { balancer: 'least-outstanding' }, predicted: 450 / 600 },
    { room: 100, cluster: { balancer: 'rendezvous' }, predicted: 100 / 200 },
    // Reads use only the data shards: a node serves two thirds of 600 shards, each half an object in size.
    { room: 100, cluster: { code: '2+1' }, predicted: 200 / 400 },
  ])('is room over keys, for even keys: %j', ({ predicted, ...run }) => expectHitRatio(run, predicted));

  it.each([
    { exponent: 0.6, room: 200, balancer: 'random', caches: 1 },
    { exponent: 0.99, room: 30, balancer: 'random', caches: 1 },
    { exponent: 0.8, room: 1_500, balancer: 'power-of-two', caches: 1 },
    // A hashing balancer makes the three caches act as one large cache.
    { exponent: 0.8, room: 200, balancer: 'rendezvous', caches: 3 },
  ])('is that of Che’s approximation, for Zipf: %j', ({ exponent, room, balancer, caches }) =>
    expectHitRatio({ keys: 2_000, exponent, room, cluster: { balancer } }, cheHitRatio(2_000, exponent, caches * room)),
  );
});
