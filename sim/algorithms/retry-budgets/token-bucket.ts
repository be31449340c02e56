import type { RetryBudget } from './retry-budget.ts';

/**
 * Keeps retries a bounded share of requests: each request earns `ratio` of a retry, at most `burst` are saved up. Over
 * any span there are at most `burst + ratio × requests` retries.
 *
 * Source: the classic token bucket, filled by requests instead of by time.
 */
export class TokenBucket implements RetryBudget {
  readonly #ratio: number;
  readonly #most: number;
  #tokens: number;

  constructor(ratio: number, burst: number) {
    this.#ratio = ratio;
    // Only whole retries can be spent. So one can be saved up even without a burst, and the fraction beyond it is kept.
    this.#most = Math.max(1 + ratio, burst);
    this.#tokens = burst;
  }

  earn(): void {
    this.#tokens = Math.min(this.#most, this.#tokens + this.#ratio);
  }

  spend(): boolean {
    if (this.#tokens < 1) return false;
    this.#tokens -= 1;
    return true;
  }
}
