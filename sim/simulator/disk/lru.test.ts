import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Lru } from './lru.ts';

/** A key is as large as its number. */
const sizeOf = (keys: readonly number[]) => keys.reduce((sum, bytes) => sum + bytes, 0);

/** Whether each read hits, by one list of keys, oldest first. */
function plainLru(keys: readonly number[], capacity: number): boolean[] {
  let recent: number[] = [];
  return keys.map((key) => {
    const isHit = recent.includes(key);
    if (key <= capacity) recent = [...recent.filter((other) => other !== key), key];
    while (sizeOf(recent) > capacity) recent.shift();
    return isHit;
  });
}

/** The same by two lists. */
function plainSegmentedLru(keys: readonly number[], capacity: number): boolean[] {
  let once: number[] = [];
  let again: number[] = [];
  return keys.map((key) => {
    const isHit = once.includes(key) || again.includes(key);
    once = once.filter((other) => other !== key);
    again = again.filter((other) => other !== key);
    if (key > capacity) return isHit;
    while (sizeOf([...once, ...again, key]) > capacity) (once.length > 0 ? once : again).shift();
    (isHit && key <= 0.8 * capacity ? again : once).push(key);
    while (sizeOf(again) > 0.8 * capacity) once.push(...again.splice(0, 1));
    return isHit;
  });
}

it.each([
  ['lru', plainLru],
  ['segmented-lru', plainSegmentedLru],
] as const)('%s hits what a plain model of it hits', async (policy, model) => {
  const reads = fc.array(fc.integer({ min: 1, max: 12 }), { maxLength: 200, size: 'max' });
  await fc.assert(
    fc.property(reads, fc.nat(50), (keys, capacity) => {
      const lru = new Lru(capacity, policy);
      const hits = keys.map((key) => {
        const isHit = lru.use(String(key));
        if (!isHit) lru.add(String(key), key);
        return isHit;
      });
      expect(hits).toEqual(model(keys, capacity));
    }),
    { seed: 1, numRuns: 100 },
  );
});
