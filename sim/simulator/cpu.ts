import type { RandomStream } from '../host.ts';
import type { EventHandler, Kernel } from './kernel/kernel.ts';
import { Overlays } from './overlays.ts';
import { Fifo } from './queueing/fifo.ts';
import { LoadGauge, type LoadReading } from './queueing/load-gauge.ts';
import type { PauseGate } from './queueing/pause-gate.ts';
import type { ServiceSampler } from './queueing/sampler.ts';
import type { Stopwatch } from './queueing/stopwatch.ts';
import type { SharedHost } from './shared-host.ts';

/** A fault's effect on CPU time. Of several the worst counts, as for disks: multiplied, they would stall the CPU. */
export interface CpuOverlay {
  /** Returns how long work takes under the fault, if it takes `serviceMs` on a healthy CPU. */
  stretch(serviceMs: number): number;
}

/** A piece of work for a CPU. When its time is over it gets the event given to {@link Cpu.submit}. */
export abstract class CpuJob implements EventHandler {
  /** Only the CPU writes the fields below. */
  serviceMs = 0;
  bytesMs = 0;
  op = 0;
  endMs = 0;
  pausedMs = 0;
  submittedMs = 0;
  round = 0;
  declare readonly stopwatch: Stopwatch | undefined;

  abstract onEvent(op: number, arg: unknown): void;
}

/** A load gauge that does not count paused work as busy time. */
class PausableGauge extends LoadGauge {
  readonly #gate: PauseGate;
  #running = 0;
  #pausedMs = 0;
  #idleMs = 0;
  #inactiveMs = 0;

  constructor(cores: number, gate: PauseGate) {
    super(cores);
    this.#gate = gate;
  }

  override begin(nowMs: number): void {
    this.#settle(nowMs);
    this.#running++;
    super.begin(nowMs);
  }

  override complete(nowMs: number): void {
    this.#settle(nowMs);
    this.#running--;
    super.complete(nowMs);
  }

  override empty(nowMs: number): void {
    this.#settle(nowMs);
    this.#running = 0;
    super.empty(nowMs);
  }

  override read(nowMs: number): LoadReading {
    this.#settle(nowMs);
    const reading = super.read(nowMs);
    return {
      ...reading,
      busyMs: reading.busyMs - this.#idleMs,
      activeMs: reading.activeMs - this.#inactiveMs,
    };
  }

  /** Subtracts from the busy time any pause of the process since the last update. */
  #settle(nowMs: number): void {
    const pausedMs = this.#gate.pausedMs(nowMs);
    const elapsedMs = pausedMs - this.#pausedMs;
    if (elapsedMs === 0) return;
    this.#pausedMs = pausedMs;
    this.#idleMs += elapsedMs * this.#running;
    if (this.#running > 0) this.#inactiveMs += elapsedMs;
  }
}

/**
 * The processor of a node: c cores behind one queue, first in first out, no pre-emption (a G/G/c queue). Work that is
 * running when the process is stopped goes on for the rest of its time afterwards.
 */
export class Cpu {
  readonly gauge: PausableGauge;
  readonly overlays = new Overlays<CpuOverlay>();
  /** The CPU's speed factor. A change applies only to work that begins after it. */
  speed: number;
  /** The CPU counts as overloaded while work waits this long for it. */
  overloadWaitMs = Number.POSITIVE_INFINITY;
  readonly #kernel: Kernel;
  readonly #gate: PauseGate;
  readonly #cores: number;
  readonly #host: SharedHost | undefined;
  readonly #queue = new Fifo<CpuJob>();
  readonly #overloads: { readonly startMs: number; endMs: number }[] = [];
  #running = 0;
  /** Rises when the process ends, so that its leftover work can be told from its successor's. */
  #round = 0;
  #lastEndMs = Number.NEGATIVE_INFINITY;
  #sliceEndMs = Number.NEGATIVE_INFINITY;

  constructor(kernel: Kernel, gate: PauseGate, cores: number, speed: number, host?: SharedHost) {
    this.#host = host;
    this.#kernel = kernel;
    this.#gate = gate;
    this.#cores = cores;
    this.speed = speed;
    this.gauge = new PausableGauge(cores, gate);
  }

  /** Whether new work would have to wait. */
  get isBusy(): boolean {
    return this.#running >= this.#cores;
  }

  /** The periods of overload so far, oldest first. */
  overloads(): { readonly startMs: number; readonly endMs: number }[] {
    this.#noteOverload();
    return this.#overloads.map((period) => ({ ...period }));
  }

  /** Time since work last ended. */
  get idleMs(): number {
    return this.#kernel.nowMs - this.#lastEndMs;
  }

  /**
   * Queues work of `serviceMs` (at speed 1, undisturbed). Afterwards `work` gets `op`, and must ask {@link finish}
   * before it goes on.
   */
  submit(work: CpuJob, serviceMs: number, op: number): void {
    work.serviceMs = serviceMs;
    work.op = op;
    work.submittedMs = this.#kernel.nowMs;
    work.round = this.#round;
    this.gauge.arrive(this.#kernel.nowMs);
    if (this.#running < this.#cores) this.#begin(work);
    else this.#queue.push(work);
  }

  /** Like {@link submit}, for a message whose time is drawn. */
  submitMessage(work: CpuJob, cost: ServiceSampler, stream: RandomStream, sizeBytes: number, op: number): void {
    if (this.#host !== undefined) work.bytesMs = cost.bytesMs(sizeBytes);
    this.submit(work, cost.sample(stream, sizeBytes), op);
  }

  /** True if the work is really over: the process that it belongs to lives, and was not stopped meanwhile. */
  finish(work: CpuJob): boolean {
    if (work.round !== this.#round) return false;
    if (this.#gate.closed) {
      this.#gate.defer(work, work.op);
      return false;
    }
    const nowMs = this.#kernel.nowMs;
    const pausedMs = this.#gate.pausedMs(nowMs);
    if (pausedMs > work.pausedMs) {
      work.endMs += pausedMs - work.pausedMs;
      work.pausedMs = pausedMs;
      // The lost time may be a rounding error away from now.
      if (work.endMs > nowMs) {
        this.#kernel.scheduleAt(work.endMs, work, work.op, undefined);
        return false;
      }
    }
    this.#running--;
    this.#lastEndMs = nowMs;
    this.gauge.complete(nowMs);
    this.#noteOverload();
    const next = this.#queue.shift();
    if (next !== undefined) this.#begin(next);
    return true;
  }

  /** The process ended: all work is gone. */
  reset(): void {
    this.#round++;
    this.#running = 0;
    this.#noteOverload();
    this.#queue.clear();
    this.gauge.empty(this.#kernel.nowMs);
  }

  /** Extends the current period of overload to now, if there is one. Call it before work leaves the queue. */
  #noteOverload(): void {
    const { nowMs } = this.#kernel;
    const startMs = this.#queue.peek()?.submittedMs;
    if (startMs === undefined || nowMs - startMs < this.overloadWaitMs) return;
    const last = this.#overloads.at(-1);
    if (last !== undefined && last.endMs >= startMs) last.endMs = nowMs;
    else this.#overloads.push({ startMs, endMs: nowMs });
  }

  #begin(work: CpuJob): void {
    const nowMs = this.#kernel.nowMs;
    const healthyMs = work.serviceMs / this.speed;
    let durationMs = healthyMs;
    for (const overlay of this.overlays.active) durationMs = Math.max(durationMs, overlay.stretch(healthyMs));
    const waitMs = this.#host === undefined ? 0 : this.#waitForCore(this.#host, nowMs, work);
    durationMs += waitMs;
    work.stopwatch?.lap('cpu', nowMs + waitMs);
    // Only a pause of the process makes the work last longer.
    work.stopwatch?.lap('paused', nowMs + durationMs);
    this.#running++;
    this.gauge.begin(nowMs);
    work.endMs = nowMs + durationMs;
    work.pausedMs = this.#gate.pausedMs(nowMs);
    this.#kernel.post(durationMs, work, work.op);
  }

  /**
   * Work that follows other work at once does not wait, as long as the process's time slice lasts. Later arrivals wait
   * for it.
   */
  #waitForCore(host: SharedHost, nowMs: number, { serviceMs, bytesMs }: CpuJob): number {
    const waitMs = host.bookCore(nowMs, serviceMs / this.speed, bytesMs / this.speed);
    if (nowMs === this.#lastEndMs && nowMs < this.#sliceEndMs) return 0;
    this.#sliceEndMs = nowMs + waitMs + host.sliceMs;
    return waitMs;
  }
}
