/** A time step that is larger than the rounding error of the longest run. */
const STEP_MS = 1e-6;

/** A period during which the clock's rate is constant. */
interface Stretch {
  readonly rate: number;
  readonly sinceMs: number;
  readonly localSinceMs: number;
}

const START: Stretch = { rate: 1, sinceMs: 0, localSinceMs: 0 };

/**
 * The time by a node's own oscillator, which may run faster or slower than true time, the kernel's. Linear between two
 * changes of the rate, and never backwards.
 */
export class DriftingClock {
  #now = START;
  /** All periods of constant rate so far, the latest first. */
  #stretches: readonly Stretch[] = [START];

  /** The clock's speed, in local ms per true ms. */
  get rate(): number {
    return this.#now.rate;
  }

  /** The local time at a true time, which must not precede the last change of rate. */
  localMs(trueMs: number): number {
    const { rate, sinceMs, localSinceMs } = this.#now;
    return localSinceMs + (trueMs - sinceMs) * rate;
  }

  /** The true time at which the clock showed `localMs`, or will show it at its current rate. */
  trueMs(localMs: number): number {
    const stretch = this.#stretches.find(({ localSinceMs }) => localSinceMs <= localMs) ?? START;
    return stretch.sinceMs + (localMs - stretch.localSinceMs) / stretch.rate;
  }

  /**
   * True ms until the clock shows `delayMs` more than at `nowMs`. Rounding never makes it too short: a handler that
   * checks the clock when its timer fires, and waits for the rest, would otherwise wait for nothing repeatedly.
   */
  untilPassed(delayMs: number, nowMs: number): number {
    const trueMs = delayMs / this.rate;
    return this.localMs(nowMs + trueMs) < this.localMs(nowMs) + delayMs ? trueMs + STEP_MS : trueMs;
  }

  /** Sets the clock's rate, which must be positive. Pending timers keep their due times. */
  setRate(rate: number, nowMs: number): void {
    this.#now = { rate, sinceMs: nowMs, localSinceMs: this.localMs(nowMs) };
    this.#stretches = [this.#now, ...this.#stretches];
  }
}
