import type { Host, TimerHandler, TimerId } from '../../../host.ts';

/** Upkeep that waits for its turn. */
export interface TurnHandler {
  onTurn(): void;
}

/** How busy the node is with requests. */
export interface Workload {
  /** Requests that were not answered yet. */
  readonly inFlight: number;
}

export interface PaceLimits {
  readonly bytesPerSecond: number;
  /** Requests in progress beyond which upkeep waits. */
  readonly yieldAboveInFlight: number;
  /** Longest delay of one step, so that upkeep makes progress under constant load. */
  readonly maxDelayMs: number;
}

/** Interval at which waiting upkeep checks the load again. */
const YIELD_MS = 5;

/**
 * Keeps background work on the disk out of the way of requests. It limits the rate, and starts a step only when few
 * requests are in progress or when the step has waited for long enough.
 */
export class UpkeepPace implements TimerHandler {
  readonly #host: Host;
  readonly #workload: Workload;
  readonly #limits: PaceLimits;
  #paidUntilMs = 0;
  #sinceMs = 0;
  #timer: TimerId = 0;
  #waiter: TurnHandler | undefined;

  constructor(host: Host, workload: Workload, limits: PaceLimits) {
    this.#host = host;
    this.#workload = workload;
    this.#limits = limits;
  }

  /** Notifies `waiter` when it may take a step, possibly before this returns. One waits at a time. */
  awaitTurn(waiter: TurnHandler): void {
    this.#waiter = waiter;
    this.#sinceMs = Math.max(this.#host.clock.nowMs(), this.#paidUntilMs);
    this.#tryTurn();
  }

  /** A step moves this many bytes: the next one waits until the rate allows it. */
  pay(bytes: number): void {
    const nowMs = this.#host.clock.nowMs();
    this.#paidUntilMs = Math.max(this.#paidUntilMs, nowMs) + (1000 * bytes) / this.#limits.bytesPerSecond;
  }

  cancel(): void {
    this.#host.timers.cancel(this.#timer);
    this.#waiter = undefined;
  }

  onTimer(): void {
    this.#tryTurn();
  }

  #tryTurn(): void {
    const waiter = this.#waiter;
    if (waiter === undefined) return;
    const nowMs = this.#host.clock.nowMs();
    const { yieldAboveInFlight, maxDelayMs } = this.#limits;
    const yields = this.#workload.inFlight > yieldAboveInFlight && nowMs - this.#sinceMs < maxDelayMs;
    const waitMs = nowMs < this.#paidUntilMs ? this.#paidUntilMs - nowMs : yields ? YIELD_MS : 0;
    if (waitMs > 0) {
      this.#timer = this.#host.timers.after(waitMs, this, 0);
      return;
    }
    this.#waiter = undefined;
    waiter.onTurn();
  }
}
