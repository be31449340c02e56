import type { TimerHandler, TimerId, Timers } from '../../host.ts';

/** A computation that yields the number of bytes that it has just processed. */
export type Steps<Result> = Generator<number, Result, void>;

/** A few milliseconds of coding. */
export const MAX_TURN_BYTES = 2 * 1024 * 1024;

/** A computation that is under way. */
export interface Job {
  cancel(): void;
}

/**
 * Runs the coding of one process in short turns, oldest job first, so that heartbeats and requests are served in
 * between, however many jobs wait. A small job that finds no other ends before `run` returns.
 */
export class Stepwise implements TimerHandler {
  readonly #timers: Timers;
  /** Each takes one step, and returns its bytes. */
  readonly #jobs = new Set<() => number>();
  #timer: TimerId = 0;
  #isRunning = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  run<Result>(steps: Steps<Result>, onDone: (result: Result) => void): Job {
    const step = (): number => {
      const next = steps.next();
      if (next.done !== true) return next.value;
      this.#jobs.delete(step);
      onDone(next.value);
      return 0;
    };
    this.#jobs.add(step);
    if (this.#timer === 0 && !this.#isRunning) this.onTimer();
    return { cancel: () => void this.#jobs.delete(step) };
  }

  onTimer(): void {
    this.#isRunning = true;
    let bytes = 0;
    for (const step of this.#jobs) while (this.#jobs.has(step) && bytes < MAX_TURN_BYTES) bytes += step();
    this.#isRunning = false;
    this.#timer = this.#jobs.size === 0 ? 0 : this.#timers.after(0, this, 0);
  }
}

/** Runs a computation without a break, where nothing else waits. */
export function atOnce<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const next = steps.next();
    if (next.done === true) return next.value;
  }
}
