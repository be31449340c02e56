import { z } from 'zod';
import type { RandomStream } from '../../host.ts';
import type { DiskOperation, DiskOverlay } from '../disk/disk-operation.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { defineFault } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';

/**
 * A disk that is fast on average and stalls now and then: garbage collection of flash, a drive that retries a weak
 * sector, a controller that resets. Each target stalls at different times.
 */
export const diskStalls = defineFault({
  kind: 'disk-stalls',
  summary: 'stalls each disk at random times; operations that start meanwhile wait until the stall is over',
  counts: 'operations held up',
  target: 'nodes',
  duration: 'optional',
  params: {
    everyMs: z.number().positive().describe('mean time from the end of a stall to the next'),
    stallMs: z.number().positive().describe('mean length of a stall'),
  },
  cycleFields: ['everyMs', 'stallMs'],
  describe: ({ target, params }) => `disk of ${target} stalls ${params.stallMs} ms, every ${params.everyMs} ms or so`,
  start: ({ world, targets, params, random, endMs }) =>
    applyOverlays(
      targets,
      ({ disk }) => disk.overlays,
      () => new Stalls(world.kernel, random, params.everyMs, params.stallMs, endMs),
    ),
});

class Stalls implements DiskOverlay {
  touched = 0;
  readonly #kernel: Kernel;
  readonly #random: RandomStream;
  readonly #everyMs: number;
  readonly #stallMs: number;
  /** No stall outlasts the fault: checks and reports take the disk for healthy from then on. */
  readonly #endMs: number;
  /** The start of the current or next stall. */
  #fromMs: number;
  #toMs: number;

  constructor(kernel: Kernel, random: RandomStream, everyMs: number, stallMs: number, endMs: number) {
    this.#endMs = endMs;
    this.#kernel = kernel;
    this.#random = random;
    this.#everyMs = everyMs;
    this.#stallMs = stallMs;
    this.#fromMs = kernel.nowMs + random.exponential(everyMs);
    this.#toMs = this.#fromMs + random.exponential(stallMs);
  }

  apply(operation: DiskOperation): void {
    const { nowMs } = this.#kernel;
    while (this.#toMs <= nowMs) {
      this.#fromMs = this.#toMs + this.#random.exponential(this.#everyMs);
      this.#toMs = this.#fromMs + this.#random.exponential(this.#stallMs);
    }
    if (nowMs < this.#fromMs) return;
    operation.hold(Math.min(this.#toMs, this.#endMs) - nowMs);
    this.touched++;
  }
}
