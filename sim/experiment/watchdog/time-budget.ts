/** How long code may run before it counts as hung. */
export interface TimeLimit {
  readonly processorMs: number;
  /** Ends code that waits, and so uses no processor. */
  readonly wallMs: number;
}

/** The part of a limit that was used up. */
export interface Overrun {
  readonly clock: 'processor' | 'wall';
  readonly limitMs: number;
}

const WALL_FACTOR = 12;

export function timeLimit(processorMs: number): TimeLimit {
  return { processorMs, wallMs: WALL_FACTOR * processorMs };
}

/** How often a watchdog looks at the code. */
export function tickMsOf({ processorMs }: TimeLimit): number {
  return Math.min(1_000, processorMs / 4);
}

export function formatOverrun({ clock, limitMs }: Overrun): string {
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
  charge(tickMs: number, processorMs: number): Overrun | undefined {
    // What exceeds one core is the work of other threads, such as the compiler's.
    this.#processorMs += Math.min(processorMs, tickMs);
    this.#wallMs += tickMs;
    if (this.#processorMs >= this.#limit.processorMs) return { clock: 'processor', limitMs: this.#limit.processorMs };
    return this.#wallMs >= this.#limit.wallMs ? { clock: 'wall', limitMs: this.#limit.wallMs } : undefined;
  }
}
