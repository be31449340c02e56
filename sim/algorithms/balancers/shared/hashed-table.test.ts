import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { tableOf } from '../../testdata/table.ts';
import type { Backend } from '../balancer.ts';
import { HashedTable } from './hashed-table.ts';

const BACKENDS = 600;
const table = tableOf(Array.from({ length: BACKENDS }, (_, i) => `data-${i}`));

/** The position that is met first on a walk around the circle, step by step. */
function walk(owners: readonly number[], start: number, step: 1 | -1, candidates: readonly Backend[]): number {
  const places = new Set(candidates.map(({ index }) => index));
  for (let at = start, left = owners.length; left > 0; left--, at = (at + step + owners.length) % owners.length)
    if (places.has(owners[at] ?? -1)) return at;
  return -1;
}

it('finds the same backend as a walk around the circle, with few or many candidates', async () => {
  const circle = fc.array(fc.nat(BACKENDS - 1), { minLength: 1, maxLength: 2_000 });
  const chosen = fc.uniqueArray(fc.nat(BACKENDS - 1), { minLength: 1, maxLength: 12 });
  await fc.assert(
    fc.property(circle, chosen, fc.nat(), fc.nat(11), (owners, places, from, fullest) => {
      const hashed = new HashedTable();
      hashed.update(table, () => Int32Array.from(owners));
      const position = from % owners.length;
      const before = (position + owners.length - 1) % owners.length;
      const candidates = places.flatMap((place) => table[place] ?? []);
      expect(hashed.next(position, candidates)).toBe(walk(owners, position, 1, candidates));
      expect(hashed.previous(position, candidates)).toBe(walk(owners, before, -1, candidates));
      const roomy: readonly Backend[] = candidates.filter((_, i) => i > fullest);
      const hasRoom = (backend: Backend) => roomy.includes(backend);
      expect(hashed.nextWithRoom(position, candidates, hasRoom)).toBe(walk(owners, position, 1, roomy));
    }),
    { seed: 1, numRuns: 300 },
  );
});
