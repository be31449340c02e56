import { z } from 'zod';
import type { CpuOverlay } from '../cpu.ts';
import { defineFault } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';
import { type SlowdownFunction, slowdownUntil } from './shared/slowdown.ts';

/**
 * All work that starts takes longer (throttling, a noisy neighbour). Of several such faults the worst counts, as for
 * disks.
 */
export const slowCpu = defineFault({
  kind: 'slow-cpu',
  summary: 'multiplies the time that all work takes on the CPU',
  counts: 'pieces of work slowed',
  target: 'nodes',
  duration: 'optional',
  params: { factor: z.number().gt(1).describe('how many times slower the target becomes') },
  describe: ({ target, params }) => `slow CPU × ${params.factor} on ${target}`,
  start: ({ world, targets, params, endMs }) =>
    applyOverlays(
      targets,
      ({ cpu }) => cpu.overlays,
      () => new SlowCpu(slowdownUntil(world.kernel, params.factor, endMs)),
    ),
});

class SlowCpu implements CpuOverlay {
  touched = 0;
  readonly #slowdown: SlowdownFunction;

  constructor(slowdown: SlowdownFunction) {
    this.#slowdown = slowdown;
  }

  stretch(serviceMs: number): number {
    this.touched++;
    return serviceMs * this.#slowdown(serviceMs);
  }
}
