import type { EventScheduler } from '../../experiment/workload/herd.ts';
import type { EventHandler } from '../../simulator/kernel/kernel.ts';

/** Runs the events of the traffic on this process's clock, and remembers which were late. */
export class WallSchedule implements EventScheduler {
  readonly #leadMs: number;
  readonly #late: { readonly fromMs: number; readonly toMs: number; readonly plannedMs: number }[] = [];
  #plannedMs: number | undefined;
  /** Events that have not run yet. */
  pending = 0;

  /**
   * @param leadMs - How early an event may run. Node's timers have steps of 1 ms, which would otherwise count as
   * latency.
   */
  constructor(leadMs: number) {
    this.#leadMs = leadMs;
  }

  /** Within an event it is the planned time, so that a backlog does not move the plan of later requests. */
  get nowMs(): number {
    return this.#plannedMs ?? performance.now();
  }

  schedule(delayMs: number, handler: EventHandler, op: number, arg: unknown): void {
    this.scheduleAt(this.nowMs + delayMs, handler, op, arg);
  }

  scheduleAt(plannedMs: number, handler: EventHandler, op: number, arg: unknown): void {
    const run = () => {
      const fromMs = performance.now();
      this.pending--;
      this.#plannedMs = plannedMs;
      handler.onEvent(op, arg);
      this.#plannedMs = undefined;
      if (fromMs > plannedMs) this.#late.push({ fromMs, toMs: performance.now(), plannedMs });
    };
    this.pending++;
    const delayMs = Math.round(plannedMs - this.#leadMs - performance.now());
    if (delayMs < 1) setImmediate(run);
    else setTimeout(run, delayMs);
  }

  /** How long after its planned time an operation started. 0 for one that was early, or that follows an answer. */
  latenessOf(startedMs: number): number {
    const event = this.#late.findLast(({ fromMs }) => fromMs <= startedMs);
    return event !== undefined && startedMs <= event.toMs ? startedMs - event.plannedMs : 0;
  }
}
