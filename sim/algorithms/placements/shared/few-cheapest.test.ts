import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FewCheapest } from './few-cheapest.ts';

it('orders nodes by cost, tie and index, however few were expected', async () => {
  const pair = fc.record({ cost: fc.nat(6), tie: fc.nat(2) });
  await fc.assert(
    fc.property(fc.array(pair, { minLength: 1, maxLength: 60 }), fc.integer({ min: 1, max: 12 }), (pairs, few) => {
      const order = new FewCheapest(pairs.length, {
        costOf: (node) => pairs[node]?.cost ?? 0,
        tieOf: (node) => pairs[node]?.tie ?? 0,
        nextWithin(limit, from) {
          const next = pairs.findIndex(({ cost }, node) => node >= from && cost <= limit);
          return next < 0 ? pairs.length : next;
        },
      });
      const expected = pairs.map((costs, place) => ({ ...costs, place }));
      expected.sort((a, b) => a.cost - b.cost || a.tie - b.tie || a.place - b.place);
      for (let lookUp = 0; lookUp < 2; lookUp++) {
        order.start(few);
        expect(pairs.map(() => order.next())).toEqual(expected.map(({ place }) => place));
        expect(order.next()).toBe(-1);
      }
    }),
    { seed: 1, numRuns: 200 },
  );
});
