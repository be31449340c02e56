import { greatestCommonDivisor } from '../../../base/math.ts';
import { SECOND_MS } from '../../../base/units.ts';
import { InputError } from '../../../input/input-error.ts';
import type { LoggedRequest } from '../logged-request.ts';

/** Rows of one key that are at least this far apart are periods, even if their times are off by seconds. */
const MIN_UNEVEN_PERIOD_MS = 10 * SECOND_MS;

/** Finds the period over which each row of a table counts its requests. Rows that count none show it too. */
export class CountPeriod {
  #firstMs: number | undefined;
  #gridMs = 0;
  #leastGapMs = Number.POSITIVE_INFINITY;
  #hasSeveral = false;
  readonly #lastMsByKey = new Map<string, number>();

  add({ timeMs, target, bucket, object, count }: LoggedRequest): void {
    const key = `${bucket}/${object}${target}`;
    this.#firstMs ??= timeMs;
    this.#gridMs = greatestCommonDivisor(this.#gridMs, Math.round(Math.abs(timeMs - this.#firstMs)));
    this.#hasSeveral ||= count > 1;
    const gapMs = Math.abs(timeMs - (this.#lastMsByKey.get(key) ?? timeMs));
    if (gapMs > 0) this.#leastGapMs = Math.min(this.#leastGapMs, gapMs);
    this.#lastMsByKey.set(key, timeMs);
  }

  /** Undefined if each row is one request. @throws InputError if all rows have one time */
  periodMs(): number | undefined {
    if (!this.#hasSeveral) return undefined;
    if (this.#gridMs === 0)
      throw new InputError(
        'counts requests, but all its rows have one time, which gives no rate; accepted: rows for at least two periods',
      );
    const isUneven = this.#gridMs < MIN_UNEVEN_PERIOD_MS && this.#leastGapMs >= MIN_UNEVEN_PERIOD_MS;
    return isUneven && this.#leastGapMs < Infinity ? this.#leastGapMs : this.#gridMs;
  }
}
