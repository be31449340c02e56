import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { lowerMedian } from './collections.ts';

it('takes the lower middle of the sorted values', async () => {
  const holds = (values: number[]) => {
    expect(lowerMedian(Object.freeze(values))).toBe(values.toSorted((a, b) => a - b)[Math.ceil(values.length / 2) - 1]);
  };
  await fc.assert(fc.property(fc.array(fc.nat(20), { maxLength: 40 }), holds), { seed: 1 });
});
