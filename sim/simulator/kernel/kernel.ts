import { Digest } from './digest.ts';
import type { EventHandler, EventId } from './event.ts';
import { EventQueue } from './event-queue.ts';
import { type EventRecord, EventRecordPool } from './event-records.ts';
import { type DrawRecorder, type RandomStream, SeededStream } from './random-stream.ts';
import { TimeoutQueues } from './timeout-queues.ts';

export type { EventHandler, EventId } from './event.ts';
export type { RandomStream } from './random-stream.ts';

/** Watches a run at fixed intervals of virtual time. It may read anything, but not schedule, cancel or draw. */
export interface TickObserver {
  /** The time between two ticks, in ms. The first falls on the moment at which the observer is set. */
  readonly everyMs: number;
  /** Called with all events before `nowMs` done, and none at or after it. */
  onTick(nowMs: number): void;
}

/** Event counts of a run. Invariant: scheduled = fired + cancelled + pending. */
export interface EventCounts {
  readonly scheduled: number;
  readonly fired: number;
  readonly cancelled: number;
  /** The number of pending events, found by walking the queues rather than from a counter. */
  readonly pending: number;
}

const NEVER = Number.POSITIVE_INFINITY;
/** Up to this many cancelled events are not worth a sweep. */
const FEW_STALE = 64;

/**
 * A deterministic discrete-event simulator: virtual time, an event queue, random streams with names.
 *
 * Events run in order of time; events of one time in the order in which they were scheduled. Times are
 * milliseconds, fractions allowed.
 *
 * This folder writes `private name`, not `#name`: it takes less bytecode, and V8 inlines by the size of bytecode.
 */
export class Kernel {
  /** The time, in ms. Written by the kernel only. */
  nowMs = 0;
  /** The kernel time at which the scenario's time is 0. The trial sets it when it gets there. */
  originMs: number | undefined;
  private fired = 0;
  private scheduled = 0;
  private cancelled = 0;
  private untilMs = 0;
  private running = false;

  private readonly seed: string;
  private readonly streams = new Map<string, SeededStream>();
  private drawLog: DrawRecorder | undefined;
  private readonly digest = new Digest();

  private observer: TickObserver | undefined;
  private firstTickMs = 0;
  private tick = 0;
  private nextTickMs = Number.POSITIVE_INFINITY;

  private readonly records = new EventRecordPool();
  private readonly queue = new EventQueue();
  private readonly timeouts = new TimeoutQueues(this.queue);
  /** Cancelled events that are still in the queue. */
  private stale = 0;

  constructor(seed: string) {
    this.seed = seed;
  }

  /** The time since {@link originMs}; undefined before it. */
  get reportMs(): number | undefined {
    return this.originMs === undefined ? undefined : this.nowMs - this.originMs;
  }

  /** Events that have run. */
  get eventCount(): number {
    return this.fired;
  }

  /** Events scheduled that have neither run nor been cancelled. */
  get pendingCount(): number {
    return this.scheduled - this.fired - this.cancelled;
  }

  /** Counts the pending events one by one, to check the counters: {@link pendingCount} is their difference. */
  census(): EventCounts {
    const pending = this.timeouts.count() + this.queue.records().filter(({ handler }) => handler !== undefined).length;
    return { scheduled: this.scheduled, fired: this.fired, cancelled: this.cancelled, pending };
  }

  /**
   * Runs `handler.onEvent(op, arg)` after `delayMs`; 0 means after all events that are already due now.
   *
   * @throws RangeError if the delay is negative, NaN or infinite.
   */
  schedule(delayMs: number, handler: EventHandler, op: number, arg: unknown): EventId {
    if (!(delayMs >= 0 && delayMs < NEVER)) refuseDelay(delayMs);
    const record = this.record(this.nowMs + delayMs, handler, op, arg);
    this.queue.push(record);
    return record.id;
  }

  /**
   * Like {@link schedule}, for an event that is never cancelled. It saves making an id, which is too large for V8's
   * small integers.
   */
  post(delayMs: number, handler: EventHandler, op: number, arg?: unknown): void {
    if (!(delayMs >= 0 && delayMs < NEVER)) refuseDelay(delayMs);
    this.queue.push(this.record(this.nowMs + delayMs, handler, op, arg));
  }

  /**
   * Runs `handler.onEvent(op, arg)` at `timeMs`.
   *
   * @throws RangeError if the time has passed, is NaN or infinite.
   */
  scheduleAt(timeMs: number, handler: EventHandler, op: number, arg: unknown): EventId {
    if (!(timeMs >= this.nowMs && timeMs < NEVER)) refuseTime(timeMs, this.nowMs);
    // Adding 0 turns -0 into 0, which the fingerprint would otherwise tell apart.
    const record = this.record(timeMs + 0, handler, op, arg);
    this.queue.push(record);
    return record.id;
  }

  /**
   * Like {@link schedule}, order included, for timers that are nearly always cancelled: setting and
   * cancelling cost O(1) as long as not more than 16 distinct delays are in use.
   */
  timeout(delayMs: number, handler: EventHandler, op: number, arg: unknown): EventId {
    if (!(delayMs >= 0 && delayMs < NEVER)) refuseDelay(delayMs);
    const record = this.record(this.nowMs + delayMs, handler, op, arg);
    this.timeouts.push(record, delayMs);
    return record.id;
  }

  /** Cancels an event; false if it is not pending. Handler and argument are released at once. */
  cancel(id: EventId): boolean {
    const record = this.records.find(id);
    if (record === undefined) return false;
    record.handler = undefined;
    record.arg = undefined;
    this.cancelled++;
    if (this.timeouts.remove(record)) {
      this.records.release(record);
    } else if (++this.stale > FEW_STALE && 2 * this.stale > this.queue.size) {
      this.sweep();
    }
    return true;
  }

  /** The random stream of that name, seeded by the kernel's seed and the name. */
  stream(name: string): RandomStream {
    const known = this.streams.get(name);
    if (known !== undefined) return known;
    const stream = new SeededStream(name, `${this.seed}/${name}`);
    stream.log = this.drawLog;
    this.streams.set(name, stream);
    return stream;
  }

  /** Writes every later draw of every stream into `log`; `undefined` ends it. */
  traceDraws(log: DrawRecorder | undefined): void {
    this.drawLog = log;
    for (const stream of this.streams.values()) stream.log = log;
  }

  /** Runs all events up to and including `untilMs`, then sets the time to it (if finite), unless stopped. */
  run(untilMs: number): void {
    this.loop(untilMs, undefined);
  }

  /**
   * Runs until `condition` holds, which is asked at once and after each event; gives up at `limitMs`.
   *
   * @returns whether it holds.
   */
  runUntil(condition: () => boolean, limitMs: number): boolean {
    if (condition()) return true;
    return this.loop(limitMs, condition);
  }

  /** Ends {@link run} after the current event; the time stays that event's. */
  stop(): void {
    this.untilMs = Number.NEGATIVE_INFINITY;
  }

  /** Calls `observer.onTick` between events; it takes part in neither the order of events nor the fingerprint. */
  observe(observer: TickObserver | undefined): void {
    this.observer = observer;
    this.nextTickMs = Number.POSITIVE_INFINITY;
    if (observer === undefined) return;
    if (!(observer.everyMs > 0 && observer.everyMs < Number.POSITIVE_INFINITY)) {
      throw new RangeError(`everyMs must be finite and above 0, found ${observer.everyMs}`);
    }
    this.tick = 0;
    this.firstTickMs = this.nowMs;
    this.nextTickMs = this.nowMs;
  }

  /** Folds a value into the fingerprint. */
  mix(value: number): void {
    this.digest.number(value);
  }

  /**
   * A digest of all that happened: time and op of every event run, values mixed in, draws and state of
   * every stream, counters. 16 hexadecimal digits, the same on any machine and Node version.
   */
  fingerprint(): string {
    const digest = this.digest.fork();
    const names = [...this.streams.keys()].sort();
    for (const name of names) this.streams.get(name)?.digestInto(digest);
    for (const value of [this.nowMs, this.scheduled, this.fired, this.cancelled]) digest.number(value);
    return digest.hex();
  }

  private record(timeMs: number, handler: EventHandler, op: number, arg: unknown): EventRecord {
    if (op !== (op | 0)) refuseOp(op);
    const record = this.records.acquire();
    record.timeMs = timeMs;
    record.sequence = this.scheduled++;
    record.handler = handler;
    record.op = op;
    record.arg = arg;
    return record;
  }

  /** Takes cancelled events out of the queue, so that they never outnumber the others. */
  private sweep(): void {
    this.queue.sweep((record) => {
      const isStale = record.slot >= 0 && record.handler === undefined;
      if (isStale) this.records.release(record);
      return isStale;
    });
    this.stale = 0;
  }

  /** Returns true when the condition came to hold. */
  private loop(untilMs: number, condition: (() => boolean) | undefined): boolean {
    if (this.running) throw new Error('run was called from within an event');
    if (Number.isNaN(untilMs)) throw new RangeError(`the end of a run must be a time in ms, found ${untilMs}`);
    const queue = this.queue;
    const records = this.records;
    this.untilMs = untilMs;
    this.running = true;
    try {
      for (;;) {
        const first = queue.popUntil(this.untilMs);
        if (first === undefined) break;
        const record = first.slot < 0 ? this.timeouts.expire(first) : first;
        if (record === undefined) continue;
        const { timeMs, handler, op, arg } = record;
        records.release(record);
        if (handler === undefined) {
          this.stale--;
          continue;
        }
        record.handler = undefined;
        record.arg = undefined;
        if (timeMs >= this.nextTickMs) this.observeUntil(timeMs);
        this.nowMs = timeMs;
        this.fired++;
        this.digest.event(timeMs, op);
        handler.onEvent(op, arg);
        if (condition?.()) return true;
      }
      if (this.untilMs !== Number.NEGATIVE_INFINITY) {
        if (untilMs < Number.POSITIVE_INFINITY) {
          if (untilMs >= this.nextTickMs) this.observeUntil(untilMs);
          if (untilMs > this.nowMs) this.nowMs = untilMs;
        }
      }
      return false;
    } finally {
      this.running = false;
    }
  }

  /** Delivers the observer's ticks that are due at or before `timeMs`. */
  private observeUntil(timeMs: number): void {
    const observer = this.observer;
    if (observer === undefined) return;
    while (this.nextTickMs <= timeMs && this.observer === observer) {
      this.nowMs = this.nextTickMs;
      this.tick++;
      this.nextTickMs = this.firstTickMs + this.tick * observer.everyMs;
      const changes = this.scheduled + this.cancelled;
      observer.onTick(this.nowMs);
      if (this.scheduled + this.cancelled !== changes) {
        throw new Error('an observer scheduled or cancelled an event; it may only read');
      }
    }
  }
}

function refuseDelay(delayMs: number): never {
  throw new RangeError(`delayMs must be a finite number of at least 0, found ${delayMs}`);
}

function refuseTime(timeMs: number, nowMs: number): never {
  throw new RangeError(`timeMs must be a finite number of at least the current time ${nowMs}, found ${timeMs}`);
}

function refuseOp(op: number): never {
  throw new RangeError(`op must be a 32-bit integer, found ${op}`);
}
