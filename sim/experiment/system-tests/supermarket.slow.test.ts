// @module-tag full
import { describe, expect, it } from 'vitest';
import { supermarketPrediction } from '../../testdata/supermarket.ts';
import { expectTheory } from '../../testdata/theory.ts';

/**
 * One case for each number of choices. Cases that need more customers, up to millions near load 1, are in
 * `supermarket.theory.test.ts`.
 */
describe('the supermarket model, 1,000 servers behind the shipped power-of-two', () => {
  it.each([
    { choices: 1, load: 0.5, warmupMs: 30, customers: 300_000 },
    { choices: 2, load: 0.9, warmupMs: 100, customers: 200_000 },
    { choices: 3, load: 0.5, warmupMs: 20, customers: 100_000 },
  ])('d = $choices at load $load is within 2 % of theory, which lies within the interval over seeds', expectTheory);

  it('predicts what the paper tabulates', () => {
    expect(supermarketPrediction(0.9, 2)).toBeCloseTo(2.6141, 4);
    expect(supermarketPrediction(0.95, 3)).toBeCloseTo(2.5351, 4);
    expect(supermarketPrediction(0.5, 5)).toBeCloseTo(1.0313, 4);
  });
});
