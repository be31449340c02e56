import type { Kernel } from '../kernel/kernel.ts';
import { Overlays } from '../overlays.ts';
import { Fifo } from '../queueing/fifo.ts';
import { LoadGauge } from '../queueing/load-gauge.ts';
import type { PauseGate } from '../queueing/pause-gate.ts';
import type { SharedHost } from '../shared-host.ts';
import type { DiskSpec } from '../spec.ts';
import type { DiskContent } from './disk-content.ts';
import { type DiskOperation, type DiskOverlay, RESULT_READY, SEEK_DONE, SERVICE_DONE } from './disk-operation.ts';
import { PerFileWriteQueue } from './serial-writes.ts';

/**
 * The timing model of a disk. Up to `queueDepth` operations are served at once, the rest wait first in first out. Each
 * has an access time, in which operations overlap, and a transfer, for which they share one channel. A sync waits for
 * the appends before it. Operations that change a file finish in the order in which they were issued; reads may
 * overtake them.
 */
export class DiskTimingModel {
  readonly gauge: LoadGauge;
  readonly overlays = new Overlays<DiskOverlay>();
  readonly gate: PauseGate;
  /** Rises at a crash, so that leftover operations can be told from those of the next process. */
  round = 0;
  /** The service time of all syncs that have begun. */
  syncMs = 0;
  readonly #kernel: Kernel;
  readonly #queueDepth: number;
  readonly #content: DiskContent;
  readonly #host: SharedHost | undefined;
  readonly #serialWrites: PerFileWriteQueue | undefined;
  readonly #queue = new Fifo<DiskOperation>();
  readonly #channel = new Channel();
  #running = 0;

  /**
   * @param content - Notified of each operation that was served.
   */
  constructor(kernel: Kernel, gate: PauseGate, spec: DiskSpec, content: DiskContent, host?: SharedHost) {
    this.#host = host;
    this.#kernel = kernel;
    this.gate = gate;
    this.#queueDepth = spec.queueDepth;
    this.#serialWrites = spec.serialWrites ? new PerFileWriteQueue() : undefined;
    this.#content = content;
    this.gauge = new LoadGauge(spec.queueDepth);
  }

  submit(operation: DiskOperation): void {
    this.gauge.arrive(this.#kernel.nowMs);
    operation.stopwatch?.lap('disk-queue', this.#kernel.nowMs);
    if (this.#serialWrites?.admits(operation) ?? true) this.#enqueue(operation);
  }

  /** A read from memory ends at once: it takes no place in the queue, and no fault of the disk sees it. */
  bypass(operation: DiskOperation): void {
    operation.stopwatch?.lap(this.gate.closed ? 'paused' : 'disk', this.#kernel.nowMs);
    this.#kernel.schedule(0, operation, RESULT_READY, undefined);
  }

  /** A read waits for another read of its block, outside the queue. */
  hold(operation: DiskOperation): void {
    operation.stopwatch?.lap('disk-queue', this.#kernel.nowMs);
  }

  /** A read queues for the channel only after its seek. */
  accessed(operation: DiskOperation): void {
    const endMs = this.#channel.take(this.#kernel.nowMs, operation.transferMs);
    operation.stopwatch?.interrupt('disk-queue', this.#kernel.nowMs, endMs - operation.transferMs);
    this.#kernel.scheduleAt(endMs, operation, SERVICE_DONE, undefined);
  }

  /** Completes an operation whose service time has passed. */
  served(operation: DiskOperation): void {
    this.#running--;
    if (this.gate.closed) operation.stopwatch?.lap('paused', this.#kernel.nowMs);
    this.gauge.complete(this.#kernel.nowMs);
    this.#content.served(operation);
    const next = this.#queue.shift();
    if (next !== undefined) this.#begin(next);
    const change = this.#serialWrites?.next(operation);
    if (change !== undefined) this.#enqueue(change);
  }

  /** Ends all operations without a result. */
  crash(): void {
    this.round++;
    this.#running = 0;
    this.#queue.clear();
    this.#serialWrites?.clear();
    this.#channel.clear(this.#kernel.nowMs);
    this.gauge.empty(this.#kernel.nowMs);
  }

  /** Time up to now in which the channel transferred, in ms: starts at 0 and only grows. */
  get channelBusyMs(): number {
    return this.#channel.busyMs(this.#kernel.nowMs);
  }

  #enqueue(operation: DiskOperation): void {
    if (this.#running < this.#queueDepth) this.#begin(operation);
    else this.#queue.push(operation);
  }

  #begin(operation: DiskOperation): void {
    const nowMs = this.#kernel.nowMs;
    // The shared disk is booked for the healthy time, so one node's fault does not slow its neighbours.
    const waitMs = this.#host?.bookDisk(nowMs, operation);
    const healthyMs = operation.accessMs + operation.transferMs;
    for (const overlay of this.overlays.active) overlay.apply(operation);
    const serviceMs = operation.accessMs + operation.transferMs;
    const phase = serviceMs > healthyMs ? 'faulty-disk' : 'disk';
    if (waitMs !== undefined) operation.accessMs += waitMs;
    const { file, kind, accessMs, transferMs } = operation;
    if (kind === 'sync') this.syncMs += accessMs;
    this.#running++;
    this.gauge.begin(nowMs);
    if (kind === 'read' && accessMs > 0 && transferMs > 0) {
      operation.stopwatch?.lap(phase, nowMs + (waitMs ?? 0));
      this.#kernel.scheduleAt(nowMs + accessMs, operation, SEEK_DONE, undefined);
      return;
    }
    let startMs = nowMs;
    // A sync starts once the earlier appends have arrived.
    if (kind === 'sync' && file !== undefined) startMs = Math.max(startMs, file.lastChangeMs);
    let endMs = startMs + accessMs;
    // Appends are the only changes that transfer data. They do so before their access, so their order is known at the
    // start.
    if (transferMs > 0) endMs = this.#channel.take(nowMs, transferMs) + accessMs;
    if (kind !== 'read' && file !== undefined) {
      endMs = Math.max(endMs, file.lastChangeMs);
      file.lastChangeMs = endMs;
    }
    operation.stopwatch?.lap(phase, endMs - serviceMs);
    this.#kernel.scheduleAt(endMs, operation, SERVICE_DONE, undefined);
  }
}

/** A channel that carries one transfer at a time, first come first served, and knows how long it has been busy. */
class Channel {
  #busySinceMs = 0;
  #freeMs = 0;
  /** Total of the earlier busy periods. */
  #earlierBusyMs = 0;

  /** Queues a transfer behind those that came before; returns when it will have ended. */
  take(nowMs: number, transferMs: number): number {
    if (this.#freeMs < nowMs) {
      this.#earlierBusyMs += this.#freeMs - this.#busySinceMs;
      this.#busySinceMs = nowMs;
      this.#freeMs = nowMs;
    }
    this.#freeMs += transferMs;
    return this.#freeMs;
  }

  /** Drops the transfers that have not ended. */
  clear(nowMs: number): void {
    this.#freeMs = Math.min(this.#freeMs, nowMs);
  }

  /** The total time for which the channel has transferred so far. */
  busyMs(nowMs: number): number {
    return this.#earlierBusyMs + Math.min(nowMs, this.#freeMs) - this.#busySinceMs;
  }
}
