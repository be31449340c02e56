import { z } from 'zod';
import type { DiskOperation, DiskOverlay } from '../disk/disk-operation.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { defineFault } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';
import { MAX_SLOWDOWN_OVERRUN_MS } from './shared/slowdown.ts';

/**
 * A volume with a limit on operations per second, as in clouds: operations beyond it wait. Appends are free: they go to
 * a write-back cache, and reach the volume with their sync.
 */
export const iopsLimit = defineFault({
  kind: 'iops-limit',
  summary:
    'limits each disk to a number of operations per second, evenly spaced. Syncs count towards the limit, ' +
    'but appends do not',
  counts: 'operations that had to wait',
  target: 'nodes',
  duration: 'optional',
  params: { iops: z.number().positive().describe('operations a second') },
  describe: ({ target, params }) => `disk of ${target} at ${params.iops} operations/s`,
  start: ({ world, targets, params, endMs }) =>
    applyOverlays(
      targets,
      ({ disk }) => disk.overlays,
      () => new SpacedOperations(world.kernel, 1_000 / params.iops, endMs + MAX_SLOWDOWN_OVERRUN_MS),
    ),
});

/** A disk or volume that transfers less than its machine's specification says. */
export const diskBandwidthLimit = defineFault({
  kind: 'disk-bandwidth-limit',
  summary: 'limits each disk to a number of bytes per second',
  counts: 'transfers slowed',
  target: 'nodes',
  duration: 'optional',
  params: { bytesPerS: z.number().positive().describe('the limit, for reads and appends together') },
  describe: ({ target, params }) => `disk of ${target} at ${Number((params.bytesPerS / 1e6).toPrecision(4))} MB/s`,
  start: ({ world, targets, params, endMs }) =>
    applyOverlays(
      targets,
      ({ disk }) => disk.overlays,
      ({ spec }) =>
        new SlowTransfers(
          world.kernel,
          spec.disk.bandwidthBytesPerS / params.bytesPerS,
          endMs + MAX_SLOWDOWN_OVERRUN_MS,
        ),
    ),
});

class SpacedOperations implements DiskOverlay {
  touched = 0;
  readonly #kernel: Kernel;
  readonly #spacingMs: number;
  readonly #latestMs: number;
  #nextMs = 0;

  constructor(kernel: Kernel, spacingMs: number, latestMs: number) {
    this.#latestMs = latestMs;
    this.#kernel = kernel;
    this.#spacingMs = spacingMs;
  }

  apply(operation: DiskOperation): void {
    if (operation.kind === 'append') return;
    const { nowMs } = this.#kernel;
    const startMs = Math.max(nowMs, this.#nextMs);
    this.#nextMs = Math.min(startMs + this.#spacingMs, this.#latestMs);
    if (startMs === nowMs) return;
    operation.hold(startMs - nowMs);
    this.touched++;
  }
}

class SlowTransfers implements DiskOverlay {
  touched = 0;
  readonly #kernel: Kernel;
  readonly #factor: number;
  readonly #latestMs: number;
  /** When the transfers slowed so far will have ended. */
  #freeMs = 0;

  constructor(kernel: Kernel, factor: number, latestMs: number) {
    this.#kernel = kernel;
    this.#latestMs = latestMs;
    this.#factor = factor;
  }

  apply(operation: DiskOperation): void {
    if (this.#factor <= 1 || operation.transferMs === 0) return;
    const { transferMs } = operation;
    const startMs = Math.max(this.#kernel.nowMs, this.#freeMs);
    operation.transferMs = Math.min(transferMs * this.#factor, Math.max(transferMs, this.#latestMs - startMs));
    this.#freeMs = startMs + operation.transferMs;
    this.touched++;
  }
}
