import { z } from 'zod';
import type { RetryBudget } from './retry-budget.ts';

export const throttlingSchema = z.strictObject({
  kind: z.literal('throttling'),
  maxTokens: z.int().min(1).max(1_000).default(10).describe('tokens at first and at most; each failure takes one'),
  tokenRatio: z
    .number()
    .min(0.001)
    .default(0.1)
    .describe('tokens returned per success; decimals after the third are dropped'),
});

/**
 * Stops retries while too many attempts fail: a failure takes a token, a success gives `tokenRatio` of one back, and
 * nothing is repeated while no more than half of `maxTokens` are left. Retries themselves cost nothing.
 *
 * Source: gRPC, retry throttling (gRFC A6), whose example the defaults are: there are none in gRPC.
 */
export class RetryThrottling implements RetryBudget {
  /** The maximum number of tokens. They are counted in thousandths, as in gRPC, so that half is met exactly. */
  readonly #most: number;
  readonly #gain: number;
  #tokens: number;

  constructor({ maxTokens, tokenRatio }: Omit<z.infer<typeof throttlingSchema>, 'kind'>) {
    this.#most = maxTokens * 1_000;
    // The double nearest to 1.005 is slightly below it.
    this.#gain = Math.floor(tokenRatio * 1_000 + 1e-6);
    this.#tokens = this.#most;
  }

  ended(well: boolean): void {
    this.#tokens = well ? Math.min(this.#most, this.#tokens + this.#gain) : Math.max(0, this.#tokens - 1_000);
  }

  spend(): boolean {
    return this.#tokens > this.#most / 2;
  }
}
