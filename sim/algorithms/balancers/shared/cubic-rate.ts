import { cbrt } from '../../../base/math.ts';

/** Rates are per interval of this many ms. */
const INTERVAL_MS = 20;
/** Requests that may be sent at once after a pause. */
const MAX_TOKENS = 10;
const FIRST_SEND_RATE = 1;
const FIRST_RECEIVE_RATE = 100;
const MIN_SEND_RATE = 0.1;
/** Multiplicative decrease. */
const BETA = 0.2;
/** Steepness of the cubic, per ms³. */
const GAMMA = 0.000004;
/** Most that the rate grows by at once. */
const MAX_GROWTH = 10;
/** After an increase the rate is not lowered for so long. */
const HYSTERESIS_MS = 4 * INTERVAL_MS;

/**
 * Limits a gateway's send rate to one backend with tokens. If the rate exceeds the answer rate, it drops at once.
 * Otherwise it grows along a cubic that is flat near the rate of the last drop.
 *
 * Source: C3 (NSDI ’15), constants and details as in the authors’ Cassandra, `RateController`. Its moving average
 * overshoots after a pause of more than 20 intervals; here the weight of the newest interval ends at 1. It also drops
 * each answer that follows an empty interval: where fewer than 50 come in a second, that takes every backend for one
 * that does not answer. Here all count, unless `dropsAfterPause`.
 */
export class CubicRate {
  readonly #dropsAfterPause: boolean;
  #sendRate = FIRST_SEND_RATE;
  /** Rate at which it fell last. */
  #fallRate = 0;
  #fellMs = Number.NEGATIVE_INFINITY;
  #grewMs = Number.NEGATIVE_INFINITY;
  #tokens = MAX_TOKENS;
  #filledMs: number;
  #receiveRate = FIRST_RECEIVE_RATE;
  #interval: number;
  /** Answers in the current interval. */
  #answers = 0;

  /** @param dropsAfterPause - Whether to ignore an answer that follows an empty interval, as the authors' code does. */
  constructor(nowMs: number, dropsAfterPause = false) {
    this.#dropsAfterPause = dropsAfterPause;
    this.#filledMs = nowMs;
    this.#interval = Math.floor(nowMs / INTERVAL_MS);
  }

  get sendRate(): number {
    return this.#sendRate;
  }

  /** Time until a request may be sent, in ms; 0: now. */
  waitMs(nowMs: number): number {
    const tokens = this.#tokensAt(nowMs);
    return tokens >= 1 ? 0 : ((1 - tokens) * INTERVAL_MS) / this.#sendRate;
  }

  /** Takes a token, going into debt if there is none. */
  spend(nowMs: number): void {
    this.#tokens = this.#tokensAt(nowMs) - 1;
    this.#filledMs = nowMs;
  }

  answered(nowMs: number): void {
    this.#receive(nowMs);
    const rate = this.#sendRate;
    if (rate > this.#receiveRate && nowMs - this.#grewMs > HYSTERESIS_MS) {
      this.#fallRate = rate;
      this.#sendRate = Math.max(rate * BETA, MIN_SEND_RATE);
      this.#fellMs = nowMs;
    } else if (rate < this.#receiveRate) {
      this.#grewMs = nowMs;
      const sinceFlat = nowMs - this.#fellMs - cbrt((this.#fallRate * BETA) / GAMMA);
      const grown = GAMMA * sinceFlat * sinceFlat * sinceFlat + this.#fallRate;
      this.#sendRate = Math.min(grown, rate + MAX_GROWTH);
    }
  }

  #receive(nowMs: number): void {
    const interval = Math.floor(nowMs / INTERVAL_MS);
    const passed = interval - this.#interval;
    if (passed < 2 || !this.#dropsAfterPause) this.#answers += 1;
    if (passed === 0) return;
    const share = Math.min(1, passed / INTERVAL_MS);
    this.#receiveRate = share * this.#answers + (1 - share) * this.#receiveRate;
    this.#interval = interval;
    this.#answers = 0;
  }

  #tokensAt(nowMs: number): number {
    return Math.min(MAX_TOKENS, this.#tokens + (this.#sendRate / INTERVAL_MS) * (nowMs - this.#filledMs));
  }
}
