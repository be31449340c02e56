/** How long code may run before it counts as hung. */
export interface TimeLimit {
  readonly processorMs: number;
  /** The wall-clock limit, which catches code that is blocked and so uses no processor time. */
  readonly wallMs: number;
}

/** The time limit that was exceeded, and the clock that it applies to. */
export interface ExceededTimeLimit {
  readonly clock: 'processor' | 'wall';
  readonly limitMs: number;
}

const WALL_FACTOR = 12;

export function timeLimit(processorMs: number): TimeLimit {
  return { processorMs, wallMs: WALL_FACTOR * processorMs };
}

/** The interval at which a watchdog checks the watched code. */
export function tickMsOf({ processorMs }: TimeLimit): number {
  return Math.min(1_000, processorMs / 4);
}

export function formatTimeLimit({ clock, limitMs }: ExceededTimeLimit): string {
  return `${limitMs / 1_000} s${clock === 'processor' ? ' of processor time' : ''}`;
}

/** Adds up the time that code has taken. Wall time is counted in ticks, so a suspension of any length is one tick. */
export class TimeBudget {
  readonly #limit: TimeLimit;
  #processorMs = 0;
  #wallMs = 0;

  constructor(limit: TimeLimit) {
    this.#limit = limit;
  }

  /** Charges one tick, and returns the limit that is now used up, if any. */
  charge(tickMs: number, processorMs: number): ExceededTimeLimit | undefined {
    // Processor time beyond one core's worth is the work of other threads, such as the compiler's, and is not charged.
    this.#processorMs += Math.min(processorMs, tickMs);
    this.#wallMs += tickMs;
    if (this.#processorMs >= this.#limit.processorMs) return { clock: 'processor', limitMs: this.#limit.processorMs };
    return this.#wallMs >= this.#limit.wallMs ? { clock: 'wall', limitMs: this.#limit.wallMs } : undefined;
  }
}
