import { describe, it } from 'vitest';
import { expectTheory } from '../../testdata/theory.ts';

/**
 * The part of `supermarket.slow.test.ts` that takes a minute: queues near load 1 converge slowly.
 * `npm run test:theory`.
 */
describe('the supermarket model over the loads that the paper tabulates', () => {
  it.each([
    { choices: 1, load: 0.7, warmupMs: 80, customers: 400_000 },
    { choices: 1, load: 0.9, warmupMs: 1_000, customers: 2_500_000 },
    { choices: 1, load: 0.95, warmupMs: 4_000, customers: 6_000_000 },
    { choices: 2, load: 0.5, warmupMs: 20, customers: 100_000 },
    { choices: 2, load: 0.95, warmupMs: 250, customers: 300_000 },
    { choices: 3, load: 0.9, warmupMs: 100, customers: 200_000 },
    { choices: 3, load: 0.95, warmupMs: 250, customers: 300_000 },
  ])('d = $choices at load $load is within 2 % of theory, which lies within the interval over seeds', expectTheory);
});
