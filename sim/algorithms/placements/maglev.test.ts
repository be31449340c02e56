import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { AlgorithmError } from '../algorithm.ts';
import { fnv1a64 } from '../hashes/fnv1a64.ts';
import { hashText } from '../hashes/hash64.ts';
import { envoyEntrant, type MaglevEntrant, maglevTable } from '../hashes/maglev-table.ts';
import { siphash24 } from '../hashes/siphash24.ts';
import { Word64 } from '../hashes/word64.ts';
import { vectors } from '../testdata/vectors.ts';
import { word64 } from '../testdata/word64.ts';
import { createPlacement } from './registry.ts';

const table = z.array(z.number());
const recorded = vectors(
  'maglev.json',
  z.object({
    envoy: z.object({
      cases: z.array(
        z.object({
          test: z.string(),
          M: z.number(),
          keys: z.array(z.string()),
          effective_weights: table.optional(),
          table,
        }),
      ),
    }),
    dgryski: z.object({
      permutation_parameters: z.array(z.record(z.string(), z.union([z.string(), z.number()]))),
      tables: z.array(
        z.object({
          M: z.number(),
          backends: z.number(),
          dead: table.nullable(),
          fnv1a64_of_decimal_lines: z.string(),
          min_entries: z.number(),
          max_entries: z.number(),
        }),
      ),
    }),
  }),
);

const siphash = siphash24(word64(0xdeadbeefcafebaben), new Word64());

/** The order of preference that go-maglev gives a backend. */
function goMaglevEntrant(name: string, slots: number): MaglevEntrant {
  const hash = hashText(name, siphash, new Word64());
  return {
    offset: new Word64(0, hash.high).modulo(slots),
    skip: 1 + new Word64(0, hash.low).modulo(slots - 1),
    weight: 1,
  };
}

function countsIn(of: Int32Array): number[] {
  const counts = new Map<number, number>();
  for (const owner of of) counts.set(owner, (counts.get(owner) ?? 0) + 1);
  return [...counts.values()];
}

describe('the paper’s example', () => {
  // D. Eisenbud et al. (2016), table 1: seven slots, three backends, the second of which goes.
  const entrants = [
    { offset: 3, skip: 4, weight: 1 },
    { offset: 0, skip: 2, weight: 1 },
    { offset: 3, skip: 1, weight: 1 },
  ];

  it('before and after a removal', () => {
    expect(Array.from(maglevTable(entrants, 7))).toEqual([1, 0, 1, 0, 2, 2, 0]);
    const rest = entrants.filter((_, place) => place !== 1);
    expect(Array.from(maglevTable(rest, 7), (place) => [0, 2][place])).toEqual([0, 0, 0, 0, 2, 2, 2]);
  });
});

describe('recorded from Envoy and go-maglev', () => {
  it('Envoy: weighted and not', () => {
    for (const { test, M, keys, effective_weights: weights, table: expected } of recorded.envoy.cases) {
      // The tables name hosts in the order of the test; the turns go by key.
      const inOrder = keys.map((key, place) => ({ key, place })).sort((a, b) => (a.key < b.key ? -1 : 1));
      const entrants = inOrder.map(({ key, place }) => envoyEntrant(key, weights?.[place] ?? 1, M));
      const found = Array.from(maglevTable(entrants, M), (turn) => inOrder[turn]?.place);
      expect(found, test).toEqual(expected);
    }
  });

  it('go-maglev: where each backend starts and how far it goes on', () => {
    for (const expected of recorded.dgryski.permutation_parameters) {
      for (const slots of [7, 65_537]) {
        const { offset, skip } = goMaglevEntrant(String(expected['name']), slots);
        expect([offset, skip]).toEqual([expected[`offset_M${slots}`], expected[`skip_M${slots}`]]);
      }
    }
  });

  it('go-maglev: 13 whole tables, of up to 1,000 backends and 655,373 slots', () => {
    for (const { M, backends, dead, ...expected } of recorded.dgryski.tables) {
      const alive = Array.from({ length: backends }, (_, i) => i).filter((i) => !dead?.includes(i));
      const found = maglevTable(
        alive.map((i) => goMaglevEntrant(`backend-${i}`, M)),
        M,
      );
      const lines = Array.from(found, (place) => `${alive[place]}\n`).join('');
      const digest = hashText(lines, fnv1a64, new Word64()).toBigInt().toString();
      expect(digest, `${M} slots, ${backends} backends`).toBe(expected.fnv1a64_of_decimal_lines);
      const counts = countsIn(found);
      expect([Math.min(...counts), Math.max(...counts)]).toEqual([expected.min_entries, expected.max_entries]);
    }
  });
});

describe('maglev', () => {
  const entrants = (backends: number, slots: number) =>
    Array.from({ length: backends }, (_, i) => envoyEntrant(`data-${i}`, 1, slots));

  it('gives each backend as many slots as any other, or one more', () => {
    const counts = countsIn(maglevTable(entrants(100, 65_537), 65_537));
    expect([Math.min(...counts), Math.max(...counts)]).toEqual([655, 656]);
  });

  /**
   * D. Eisenbud et al. (2016), section 5.3, has it evenly balanced at both sizes; 1.0071 and 1.001 of the mean,
   * simulated.
   */
  it.each([
    [65_537, 1.0071],
    [655_373, 1.001],
  ])('gives the fullest of 1,000 backends in %i slots %f times the mean', (slots, expected) => {
    const fullest = Math.max(...countsIn(maglevTable(entrants(1000, slots), slots)));
    expect(Math.abs((fullest * 1000) / slots - expected)).toBeLessThan(0.0001);
  });

  /**
   * Changed entries when 0.1 % to 1 % of 1,000 backends fail, of them those of backends that are still alive: the
   * paper's figure 12 has no numbers; these were simulated with other hash functions, in one run each.
   */
  it.each([
    [1, 0.57],
    [10, 2.323],
  ])('moves few slots between surviving backends when %i of 1,000 fail', (failed, percent) => {
    const before = maglevTable(entrants(1000, 65_537), 65_537);
    const after = maglevTable(entrants(1000, 65_537).slice(0, 1000 - failed), 65_537);
    const moved = before.filter((owner, slot) => owner < 1000 - failed && owner !== after[slot]).length;
    expect(moved / 655.37).toBeGreaterThan(percent * 0.7);
    expect(moved / 655.37).toBeLessThan(percent * 1.3);
  });

  it('refuses a table that is no prime, or smaller than the nodes', () => {
    const nodes = Array.from({ length: 8 }, (_, i) => ({
      id: `data-${i}`,
      weight: 1,
      zone: 'z',
      rack: 'r',
      host: 'h',
    }));
    const create = (tableSize: number) => () => createPlacement('maglev', { tableSize }, nodes);
    expect(create(65_536)).toThrow('placement "maglev": options.tableSize: found 65536, accepted: a prime');
    expect(create(7)).toThrow(
      'placement "maglev": options.tableSize: found 7, accepted: a prime of at least the number of nodes, 8',
    );
    expect(create(7)).toThrow(AlgorithmError);
    expect(create(11)).not.toThrow();
  });
});
