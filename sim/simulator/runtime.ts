import type { RandomStream } from '../host.ts';
import { type Cpu, CpuJob } from './cpu.ts';
import type { EventHandler, Kernel } from './kernel/kernel.ts';
import type { PauseGate } from './queueing/pause-gate.ts';
import { Sampler, ServiceSampler, type WarmCpuFactor } from './queueing/sampler.ts';
import type { NodeSpec } from './spec.ts';

export type ProcessState = 'up' | 'down' | 'paused';

const STALL_BEGINS = 0;
const STALL_ENDS = 1;

/** The node whose process a runtime charges and stalls. */
interface RuntimeNode {
  readonly spec: NodeSpec;
  readonly cpu: Cpu;
  readonly cpuStream: RandomStream;
  readonly gate: PauseGate;
  readonly state: ProcessState;
  stalled: boolean;
}

/** A process's overhead beyond handling messages: processor time for sending and for timers, and stalls. */
export class RuntimeOverhead implements EventHandler {
  readonly #kernel: Kernel;
  readonly #node: RuntimeNode;
  readonly #send: ServiceSampler | undefined;
  readonly #timer: Sampler | undefined;
  readonly #stalls: { readonly everyMs: number; readonly length: Sampler } | undefined;
  /** The time at which a handler last sent messages, and the total time to send them. */
  #sendingSinceMs = 0;
  #sendingMs = 0;

  constructor(kernel: Kernel, node: RuntimeNode, discount?: WarmCpuFactor) {
    const { send, timer, stalls } = node.spec.cpu;
    this.#kernel = kernel;
    this.#node = node;
    this.#send = send && new ServiceSampler(send, discount);
    this.#timer = timer && new Sampler(timer);
    this.#stalls = stalls && { everyMs: stalls.everyMs, length: new Sampler(stalls.length) };
    this.#planStall();
  }

  /** Returns when the message leaves, from now. Messages of one handler leave one after the other. */
  chargeSend(sizeBytes: number): number {
    if (this.#send === undefined) return 0;
    const { cpu, cpuStream } = this.#node;
    const work = new Overhead(cpu);
    cpu.submitMessage(work, this.#send, cpuStream, sizeBytes, 0);
    if (this.#sendingSinceMs !== this.#kernel.nowMs) this.#sendingMs = 0;
    this.#sendingSinceMs = this.#kernel.nowMs;
    this.#sendingMs += work.serviceMs / cpu.speed;
    return this.#sendingMs;
  }

  /** The timer fires on time; later work waits for the core that it takes. */
  chargeTimer(): void {
    const { cpu, cpuStream } = this.#node;
    if (this.#timer !== undefined) cpu.submit(new Overhead(cpu), this.#timer.sample(cpuStream), 0);
  }

  onEvent(op: number): void {
    const node = this.#node;
    const mayStall = node.state === 'up' && (node.cpu.isBusy || !node.spec.cpu.stalls?.whileBusy);
    if (op === STALL_BEGINS && mayStall) {
      node.stalled = true;
      node.gate.close(this.#kernel.nowMs);
      this.#kernel.post(this.#stalls?.length.sample(node.cpuStream) ?? 0, this, STALL_ENDS);
      return;
    }
    this.#planStall();
    // A pause or a crash during the stall has taken the gate over.
    if (!node.stalled) return;
    node.stalled = false;
    node.gate.open(this.#kernel.nowMs);
  }

  #planStall(): void {
    if (this.#stalls !== undefined)
      this.#kernel.post(this.#node.cpuStream.exponential(this.#stalls.everyMs), this, STALL_BEGINS);
  }
}

/** Work that only keeps a core busy. */
class Overhead extends CpuJob {
  readonly #cpu: Cpu;

  constructor(cpu: Cpu) {
    super();
    this.#cpu = cpu;
  }

  onEvent(): void {
    this.#cpu.finish(this);
  }
}
