import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { demand, holds } from './algorithm.conformance.ts';

it('fails with the rule, the finding and the smallest input, and nothing else', async () => {
  const property = fc.property(fc.nat(), (size) => demand(size < 3, 'two at most', () => `${size}`));
  await expect(holds(property, 30, (size) => `Size: ${size}`)).rejects.toThrow(
    /^Rule: two at most.\nFound: 3.\nSize: 3$/,
  );
});
