import type { EventHandler } from '../kernel/kernel.ts';

interface Deferred {
  readonly handler: EventHandler;
  readonly op: number;
}

/**
 * Holds back everything that reaches a stopped process (SIGSTOP, a long garbage collection, a frozen virtual machine).
 * Arrivals, timers and completions wait, in order, until it goes on. Nothing is lost, and only its clock shows the
 * process that it was stopped.
 */
export class PauseGate {
  /** True while the process is stopped. */
  closed = false;
  #deferred: (Deferred | undefined)[] = [];
  #head = 0;
  #beforeMs = 0;
  #closedAtMs = 0;

  close(nowMs: number): void {
    this.closed = true;
    this.#closedAtMs = nowMs;
  }

  /** Keeps `handler.onEvent(op)` for the moment the gate opens. */
  defer(handler: EventHandler, op: number): void {
    this.#deferred.push({ handler, op });
  }

  /** Drops deferred events, such as a timer that was due during the pause and is then cancelled. */
  discard(matches: (handler: EventHandler) => boolean): void {
    for (let i = this.#head; i < this.#deferred.length; i++) {
      const deferred = this.#deferred[i];
      if (deferred !== undefined && matches(deferred.handler)) this.#deferred[i] = undefined;
    }
  }

  /** Time spent stopped so far. */
  pausedMs(nowMs: number): number {
    return this.closed ? this.#beforeMs + (nowMs - this.#closedAtMs) : this.#beforeMs;
  }

  /** The number of deferred events. */
  get waiting(): number {
    return this.#deferred.length - this.#head;
  }

  /** Opens the gate and lets through all that waited, in order; stops early if a handler closes it again. */
  open(nowMs: number): void {
    this.#beforeMs = this.pausedMs(nowMs);
    this.closed = false;
    while (this.#head < this.#deferred.length && !this.closed) {
      const next = this.#deferred[this.#head++];
      next?.handler.onEvent(next.op, undefined);
    }
    if (this.#head === this.#deferred.length) {
      this.#deferred = [];
      this.#head = 0;
    }
  }
}
