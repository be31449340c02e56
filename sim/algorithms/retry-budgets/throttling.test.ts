import { expect, it } from 'vitest';
import { RetryThrottling } from './throttling.ts';

// gRPC, test/core/client_channel/retry_throttle_test.cc, "Basic": 4 tokens, each success gives 1.6 of one back.
// Successes before a failure, and whether that may be followed by a retry.
it('stops and allows retries where gRPC’s does', () => {
  const throttling = new RetryThrottling({ maxTokens: 4, tokenRatio: 1.6 });
  const steps = [
    { successes: 0, mayRetry: true },
    { successes: 1, mayRetry: true },
    ...Array.from({ length: 4 }, () => ({ successes: 0, mayRetry: false })),
    { successes: 2, mayRetry: true },
    { successes: 0, mayRetry: false },
    { successes: 1, mayRetry: false },
    { successes: 1, mayRetry: true },
  ];
  const answers = steps.map(({ successes }) => {
    for (let i = 0; i < successes; i++) throttling.ended(true);
    throttling.ended(false);
    return { successes, mayRetry: throttling.spend() };
  });
  expect(answers).toEqual(steps);
});

it('meets half exactly, and drops decimals after the third, as gRPC’s does', () => {
  const mayRetry = (tokenRatio: number, successes: number) => {
    const throttling = new RetryThrottling({ maxTokens: 2, tokenRatio });
    for (let i = 0; i < 2; i++) throttling.ended(false);
    for (let i = 0; i < successes; i++) throttling.ended(true);
    return throttling.spend();
  };
  expect([mayRetry(0.1, 10), mayRetry(0.1, 11)]).toEqual([false, true]);
  expect([mayRetry(0.1009, 10), mayRetry(0.101, 10)]).toEqual([false, true]);
});
