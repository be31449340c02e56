import { z } from 'zod';
import type { Clock } from '../../host.ts';
import type { RetryBudget } from './retry-budget.ts';

export const leakyBucketSchema = z.strictObject({
  kind: z.literal('leaky-bucket'),
  ratio: z.number().min(0).max(1_000).default(0.2).describe('retries earned per request'),
  minPerS: z.int().min(0).default(10).describe('retries per second that are always allowed'),
  ttlMs: z
    .int()
    .min(1_000)
    .max(60_000)
    .default(10_000)
    .describe('time after which requests and retries expire; the minimum allowance for this time may be spent at once'),
});
type Settings = Omit<z.infer<typeof leakyBucketSchema>, 'kind'>;

/** Tokens per request, scaled so that all amounts are integers. */
const DEPOSIT = 1_000;
const SLICES = 10;

/**
 * Keeps retries a share of the latest requests, on top of a least rate for callers that send little: all that was
 * earned within the last `ttlMs` may be spent at once, and nothing older.
 *
 * Source: Finagle, RetryBudget, with its defaults; there `percentCanRetry`, `minRetriesPerSec` and `ttl`.
 */
export class LeakyBucket implements RetryBudget {
  readonly #deposit: number;
  readonly #price: number;
  readonly #reserve: number;
  readonly #balance: ExpiringSum;

  constructor(settings: Settings, clock: Clock) {
    this.#deposit = settings.ratio === 0 ? 0 : DEPOSIT;
    this.#price = priceOf(settings);
    this.#reserve = reserveOf(settings) * this.#price;
    this.#balance = new ExpiringSum(clock, settings.ttlMs, SLICES);
  }

  earn(): void {
    this.#balance.add(this.#deposit);
  }

  spend(): boolean {
    if (this.#balance.total + this.#reserve < this.#price) return false;
    this.#balance.add(-this.#price);
    return true;
  }
}

/** The most retries there can be: `ratio` of all requests, and `burst` in any `everyMs`. */
export function leakyBucketLimits(settings: Settings): { ratio: number; burst: number; everyMs: number } {
  const ratio = settings.ratio === 0 ? 0 : DEPOSIT / priceOf(settings);
  return { ratio, burst: reserveOf(settings), everyMs: (SLICES - 1) * Math.floor(settings.ttlMs / SLICES) };
}

function priceOf({ ratio }: Settings): number {
  return ratio === 0 ? 1 : Math.floor(DEPOSIT / ratio);
}

/** The initial allowance, which is restored as retries expire. */
function reserveOf({ minPerS, ttlMs }: Settings): number {
  return minPerS * Math.floor(ttlMs / 1_000);
}

/**
 * A sum in which each amount counts for a limited time. Time is cut into slices, which are forgotten as a whole, so an
 * amount counts for the whole range or up to one slice less.
 *
 * Source: Twitter util, WindowedAdder. As there, a slice begins with the first call after the end of the last one.
 */
export class ExpiringSum {
  readonly #clock: Clock;
  readonly #sliceMs: number;
  /** A ring. All amounts are whole numbers, so that nothing is left over when they are taken out again. */
  readonly #slices: Float64Array;
  #newest = 0;
  #beganMs: number;
  #total = 0;

  constructor(clock: Clock, rangeMs: number, slices: number) {
    this.#clock = clock;
    this.#sliceMs = Math.floor(rangeMs / slices);
    this.#slices = new Float64Array(slices);
    this.#beganMs = clock.nowMs();
  }

  get total(): number {
    this.#forget();
    return this.#total;
  }

  add(amount: number): void {
    this.#forget();
    this.#slices[this.#newest] = (this.#slices[this.#newest] ?? 0) + amount;
    this.#total += amount;
  }

  #forget(): void {
    const nowMs = this.#clock.nowMs();
    const passed = Math.floor((nowMs - this.#beganMs) / this.#sliceMs);
    if (passed < 1) return;
    this.#beganMs = nowMs;
    const { length } = this.#slices;
    for (let i = Math.min(passed, length); i > 0; i--) {
      this.#newest = (this.#newest + 1) % length;
      this.#total -= this.#slices[this.#newest] ?? 0;
      this.#slices[this.#newest] = 0;
    }
  }
}
