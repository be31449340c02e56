import type { RandomStream } from '../host.ts';
import { Sampler } from './queueing/sampler.ts';
import type { SharedHostSpec } from './spec.ts';

/**
 * Servers behind one queue, first come first served. A job books its time on arrival, so a process that dies holds
 * nothing.
 */
export class MultiServerQueue {
  readonly #freeMs: number[];

  constructor(count: number) {
    this.#freeMs = new Array<number>(count).fill(0);
  }

  /** When the first server is free. */
  get freeMs(): number {
    return Math.min(...this.#freeMs);
  }

  /** Books the server that is free first. Returns how long the job waits for it. */
  book(nowMs: number, serviceMs: number): number {
    const { freeMs } = this;
    const startMs = Math.max(nowMs, freeMs);
    this.#freeMs[this.#freeMs.indexOf(freeMs)] = startMs + serviceMs;
    return startMs - nowMs;
  }
}

/** A disk operation wakes a helper thread, and its end wakes the process. Each waits for a core. */
const WAKE_UPS = 2;
/** A sync also sleeps while its data is written, and again for the flush. */
const SYNC_WAKE_UPS = 4;
/** Mean length of the bursts in which overhead takes a core: about a time slice of Linux's scheduler. */
const BURST_MS = 3;

/** The fields of a disk operation that decide how long it occupies the host's disk. */
interface DiskWork {
  readonly kind: string;
  readonly accessMs: number;
  readonly transferMs: number;
}

/** The cores and the disk for which the nodes of one host compete, after each has passed its own queues. */
export class SharedHost {
  /** How long a process with more work may keep its core. */
  readonly sliceMs: number;
  readonly #cores: MultiServerQueue | undefined;
  readonly #background: number;
  readonly #wakeUp: number;
  readonly #diskWorkMs: number;
  readonly #diskWriteWorkMs: number;
  readonly #jitter: Sampler | undefined;
  readonly #random: RandomStream;
  readonly #diskSlots: MultiServerQueue | undefined;
  readonly #diskChannel = new MultiServerQueue(1);
  /** Overhead that may still accrue before the next burst. */
  #untilBurstMs = 0;

  constructor(
    {
      cores,
      background = 0,
      wakeUp = 0,
      diskWorkMs = 0,
      diskWriteWorkMs = diskWorkMs,
      sliceMs = 0,
      jitter,
      diskQueueDepth,
    }: SharedHostSpec,
    random: RandomStream,
  ) {
    this.sliceMs = sliceMs;
    this.#random = random;
    this.#jitter = jitter ? new Sampler({ kind: 'lognormal', meanMs: 1, sigma: jitter }) : undefined;
    this.#cores = cores === undefined ? undefined : new MultiServerQueue(cores);
    this.#background = background;
    this.#wakeUp = wakeUp;
    this.#diskWorkMs = diskWorkMs;
    this.#diskWriteWorkMs = diskWriteWorkMs;
    this.#diskSlots = diskQueueDepth === undefined ? undefined : new MultiServerQueue(diskQueueDepth);
  }

  /**
   * Returns how long the work waits for a core.
   *
   * @param bytesMs - The part of `serviceMs` that grows with the size. It causes no overhead, which comes with each
   * message and not with each byte.
   */
  bookCore(nowMs: number, serviceMs: number, bytesMs = 0): number {
    const messageMs = serviceMs - bytesMs;
    const waitMs = this.#cores?.book(nowMs, serviceMs + messageMs * this.#background) ?? 0;
    if (waitMs === 0) this.#addOverhead(nowMs, messageMs * this.#wakeUp);
    return this.#jittered(waitMs);
  }

  /** Returns how long the operation waits for the disk and for cores. */
  bookDisk(nowMs: number, { kind, accessMs, transferMs }: DiskWork): number {
    const coresMs = (kind === 'sync' ? SYNC_WAKE_UPS : WAKE_UPS) * this.#jittered((this.#cores?.freeMs ?? 0) - nowMs);
    this.#addOverhead(nowMs, kind === 'append' || kind === 'sync' ? this.#diskWriteWorkMs : this.#diskWorkMs);
    if (this.#diskSlots === undefined) return coresMs;
    return (
      coresMs + Math.max(this.#diskSlots.book(nowMs, accessMs + transferMs), this.#diskChannel.book(nowMs, transferMs))
    );
  }

  /** Overhead takes cores in bursts of its own, so it delays all work alike, not just the request that caused it. */
  #addOverhead(nowMs: number, ms: number): void {
    this.#untilBurstMs -= ms;
    while (this.#untilBurstMs < 0) {
      const burstMs = this.#random.exponential(BURST_MS);
      this.#cores?.book(nowMs, burstMs);
      this.#untilBurstMs += burstMs;
    }
  }

  #jittered(waitMs: number): number {
    return waitMs > 0 ? waitMs * (this.#jitter?.sample(this.#random) ?? 1) : 0;
  }
}
