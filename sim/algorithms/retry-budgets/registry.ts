import { z } from 'zod';
import type { Clock } from '../../host.ts';
import { LeakyBucket, leakyBucketSchema } from './leaky-bucket.ts';
import type { RetryBudget } from './retry-budget.ts';
import { RetryThrottling, throttlingSchema } from './throttling.ts';
import { TokenBucket } from './token-bucket.ts';

const KINDS = 'token-bucket, leaky-bucket or throttling';

/**
 * The setting that chooses a caller's retry budget, by `kind`; without one it is a token bucket.
 *
 * @param ratio - The token bucket's default for retries earned per request.
 */
export function retryBudgetSchema(ratio: number) {
  const tokenBucket = z.strictObject({
    kind: z.literal('token-bucket').default('token-bucket'),
    ratio: z.number().min(0).max(1).default(ratio).describe('retries earned per request'),
    burst: z.number().min(0).default(10).describe('retries that may be saved up'),
  });
  const error = ({ code }: { readonly code: string }) => (code === 'invalid_union' ? KINDS : undefined);
  return z.discriminatedUnion('kind', [tokenBucket, leakyBucketSchema, throttlingSchema], { error }).prefault({});
}

export type RetryBudgetConfig = z.infer<ReturnType<typeof retryBudgetSchema>>;

export function createRetryBudget(config: RetryBudgetConfig, clock: Clock): RetryBudget {
  switch (config.kind) {
    case 'token-bucket':
      return new TokenBucket(config.ratio, config.burst);
    case 'leaky-bucket':
      return new LeakyBucket(config, clock);
    case 'throttling':
      return new RetryThrottling(config);
  }
}
