import fc from 'fast-check';
import { expect, it } from 'vitest';
import { demand, holds } from './algorithm.conformance.ts';

it('fails with the rule, the finding and the smallest input, and nothing else', () => {
  const property = fc.property(fc.nat(), (size) => demand(size < 3, 'two at most', () => `${size}`));
  expect(() => holds(property, 30, (size) => `Size: ${size}`)).toThrow(/^Rule: two at most.\nFound: 3.\nSize: 3$/);
});
