import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { HeapKernel } from '../kernel/heap-kernel.ts';
import { type EventHandler, type EventId, Kernel } from '../kernel/kernel.ts';
import { SeededStream } from '../kernel/random-stream.ts';

interface Run {
  readonly at: number;
  readonly op: number;
}

/** The action at one event: schedule some, cancel some. Delays repeat often, so that ties are common. */
interface Step {
  readonly delays: readonly number[];
  readonly timeouts: readonly number[];
  readonly cancels: readonly number[];
}

type Contender = {
  schedule(delayMs: number, handler: EventHandler, op: number): () => void;
  timeout(delayMs: number, handler: EventHandler, op: number): () => void;
  readonly nowMs: number;
};

export function contender(kernel: Kernel): Contender {
  const cancelling = (id: EventId) => () => {
    kernel.cancel(id);
  };
  return {
    schedule: (delayMs, handler, op) => cancelling(kernel.schedule(delayMs, handler, op, undefined)),
    timeout: (delayMs, handler, op) => cancelling(kernel.timeout(delayMs, handler, op, undefined)),
    get nowMs() {
      return kernel.nowMs;
    },
  };
}

export function oracle(kernel: HeapKernel): Contender {
  const schedule = (delayMs: number, handler: EventHandler, op: number) => {
    const event = kernel.schedule(delayMs, handler, op, undefined);
    return () => kernel.cancel(event);
  };
  return {
    schedule,
    timeout: schedule,
    get nowMs() {
      return kernel.nowMs;
    },
  };
}

/** Plays steps one after the other, one at each event, until they are used up. */
class Player implements EventHandler {
  readonly runs: Run[] = [];
  readonly #kernel: Contender;
  readonly #steps: readonly Step[];
  readonly #cancels: (() => void)[] = [];
  #step = 0;
  #op = 0;

  constructor(kernel: Contender, steps: readonly Step[]) {
    this.#kernel = kernel;
    this.#steps = steps;
  }

  onEvent(op: number): void {
    this.runs.push({ at: this.#kernel.nowMs, op });
    const step = this.#steps[this.#step++];
    if (step === undefined) return;
    for (const delay of step.delays) this.#cancels.push(this.#kernel.schedule(delay, this, this.#op++));
    for (const delay of step.timeouts) this.#cancels.push(this.#kernel.timeout(delay, this, this.#op++));
    for (const which of step.cancels) this.#cancels[which % Math.max(1, this.#cancels.length)]?.();
  }
}

export const DELAYS = {
  tied: fc.nat({ max: 4 }),
  uniform: fc.double({ min: 0, max: 100, noNaN: true }),
  bimodal: fc.oneof(fc.double({ min: 0, max: 0.01, noNaN: true }), fc.double({ min: 1e5, max: 2e5, noNaN: true })),
  bursts: fc.oneof(fc.constant(0), fc.constant(1000), fc.double({ min: 1000, max: 1000.001, noNaN: true })),
};

export function expectSameAsHeap(steps: readonly Step[]): void {
  const kernel = new Kernel('property');
  const player = new Player(contender(kernel), steps);
  const heap = new HeapKernel();
  const expected = new Player(oracle(heap), steps);
  for (const each of [player, expected]) each.onEvent(-1);
  // In pieces, so that runs also end between events.
  for (const untilMs of [1, 50, 1000, 1e5, Number.POSITIVE_INFINITY]) {
    kernel.run(untilMs);
    heap.run(untilMs);
    expect(player.runs).toEqual(expected.runs);
    expect(kernel.nowMs).toBe(heap.nowMs);
  }
  expect(kernel.pendingCount).toBe(0);
}

/** Delays by phase of a long run: what a queue that adapts must survive. */
const PHASES: readonly ((random: SeededStream) => number)[] = [
  (random) => 2 * random.next(),
  (random) => random.exponential(0.001),
  (random) => (random.next() < 0.9 ? 0.01 * random.next() : 120_000 * random.next()),
  (random) => Math.ceil(3 * random.next()),
  () => 0,
  (random) => 1e9 * random.next(),
  (random) => (random.next() < 0.5 ? 1000 : 1000 + 1e-9 * random.next()),
  () => 5,
];

/** Holds `pending` events and changes the shape of their delays every few thousand. */
export class Restless implements EventHandler {
  readonly runs: Run[] = [];
  readonly #kernel: Contender;
  readonly #random = new SeededStream('restless', 'kernel.test');
  readonly #events: number;
  readonly #cancels: (() => void)[] = [];
  #op = 0;

  constructor(kernel: Contender, pending: number, events: number) {
    this.#kernel = kernel;
    this.#events = events;
    for (let i = 0; i < pending; i++) this.#schedule();
  }

  onEvent(op: number): void {
    this.runs.push({ at: this.#kernel.nowMs, op });
    if (this.runs.length < this.#events) this.#schedule();
  }

  #schedule(): void {
    const phase = PHASES[Math.floor(this.runs.length / 5000) % PHASES.length];
    const delay = phase?.(this.#random) ?? 0;
    const chance = this.#random.next();
    if (chance < 0.1) this.#cancels.push(this.#kernel.timeout(Math.ceil(20 * chance) * 10, this, this.#op++));
    const cancel = this.#kernel.schedule(delay, this, this.#op++);
    if (chance > 0.8) {
      cancel();
      this.#kernel.schedule(delay, this, this.#op++);
    }
    if (chance < 0.09) this.#cancels.shift()?.();
  }
}

/** Records events with their times. */
export class Recorder implements EventHandler {
  readonly runs: Run[] = [];
  readonly args: unknown[] = [];
  readonly kernel: Kernel;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  onEvent(op: number, arg: unknown): void {
    this.runs.push({ at: this.kernel.nowMs, op });
    this.args.push(arg);
    if (typeof arg === 'function') arg();
  }

  get ops(): number[] {
    return this.runs.map((run) => run.op);
  }
}

export function recorded(): { kernel: Kernel; recorder: Recorder } {
  const kernel = new Kernel('test');
  return { kernel, recorder: new Recorder(kernel) };
}

/** A collector of garbage on demand, whatever flags Node was started with. */
export function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
}
