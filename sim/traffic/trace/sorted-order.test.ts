import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sortedOrder } from './sorted-order.ts';

it('sorts as a stable sort does, whatever the runs', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 20 }), { maxLength: 200 }), (values) => {
      const expected = values.map((_, i) => i).sort((a, b) => (values[a] ?? 0) - (values[b] ?? 0) || a - b);
      expect(Array.from(sortedOrder(Float64Array.from(values)))).toEqual(expected);
    }),
    { seed: 1 },
  );
});

it('sorts many values with a late one in a hundred, and as many at random', () => {
  const late = Float64Array.from({ length: 1e5 }, (_, i) => (i % 100 === 7 ? i - 900 : i));
  const random = Float64Array.from({ length: 1e5 }, (_, i) => (i * 7_919) % 1_000_003);
  for (const values of [late, random]) {
    const order = sortedOrder(values);
    expect(order.every((index, i) => i === 0 || (values[order[i - 1] ?? 0] ?? 0) <= (values[index] ?? 0))).toBe(true);
    expect(new Set(order).size).toBe(1e5);
  }
});
