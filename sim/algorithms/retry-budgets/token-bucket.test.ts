import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TokenBucket } from './token-bucket.ts';

describe('a token bucket', () => {
  it('never allows more retries than the burst and the ratio of the requests so far', async () => {
    const steps = fc.array(fc.boolean(), { maxLength: 300 });
    await fc.assert(
      fc.property(steps, fc.double({ min: 0, max: 1, noNaN: true }), fc.nat(12), (calls, ratio, burst) => {
        const budget = new TokenBucket(ratio, burst);
        let requests = 0;
        let retries = 0;
        for (const isRetry of calls) {
          if (!isRetry) {
            budget.earn();
            requests += 1;
          } else if (budget.spend()) retries += 1;
          expect(retries).toBeLessThanOrEqual(burst + ratio * requests + 1e-9);
        }
      }),
      { seed: 1, numRuns: 200 },
    );
  });

  it('pays out what was earned: a quarter of the requests may be retried forever', () => {
    const budget = new TokenBucket(0.25, 0);
    let retries = 0;
    for (let i = 0; i < 400; i++) {
      budget.earn();
      if (budget.spend()) retries += 1;
    }
    expect(retries).toBe(100);
  });

  // Twitter, Finagle, RetryBudgetTest: 10,000 requests, each followed by a try to repeat it; ttl × least a second is
  // the burst.
  it.each([
    ...[0.1, 0.5, 0.25, 0.75, 0.99, 0.999, 0.9999, 0.01, 0.001, 0.0001].map((ratio) => ({ ratio, burst: 0 })),
    { ratio: 0, burst: 1 * 10 },
    { ratio: 0.1, burst: 1 * 10 },
    { ratio: 0, burst: 2 * 5 },
    { ratio: 0.5, burst: 2 * 5 },
  ])('allows as many retries as Finagle’s: ratio $ratio, burst $burst', ({ ratio, burst }) => {
    const budget = new TokenBucket(ratio, burst);
    let retries = 0;
    for (let request = 0; request < 10_000; request++) {
      budget.earn();
      if (budget.spend()) retries++;
    }
    expect(Math.abs(retries - (10_000 * ratio + burst))).toBeLessThanOrEqual(1);
  });

  it('saves up no more than the burst in quiet times', () => {
    const budget = new TokenBucket(0.5, 3);
    for (let i = 0; i < 1_000; i++) budget.earn();
    expect(Array.from({ length: 5 }, () => budget.spend())).toEqual([true, true, true, false, false]);
  });
});
