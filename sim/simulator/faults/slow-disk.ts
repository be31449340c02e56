import { z } from 'zod';
import type { DiskOperation, DiskOverlay } from '../disk-operation.ts';
import { defineFault } from './fault.ts';
import { layOver } from './lay-over.ts';

/**
 * Every disk operation takes longer. Of several such faults the worst counts. Multiplied, they would make an operation outlast
 * all of them by minutes.
 */
export const slowDisk = defineFault({
  kind: 'slow-disk',
  summary: 'multiplies the time of every disk operation, access and transfer alike',
  counts: 'operations slowed',
  target: 'nodes',
  duration: 'optional',
  params: { factor: z.number().gt(1).describe('times slower') },
  describe: ({ target, params }) => `slow disk × ${params.factor} on ${target}`,
  start: ({ targets, params }) =>
    layOver(
      targets,
      ({ disk }) => disk.overlays,
      () => new SlowDisk(params.factor),
    ),
});

class SlowDisk implements DiskOverlay {
  touched = 0;
  readonly #factor: number;

  constructor(factor: number) {
    this.#factor = factor;
  }

  apply(operation: DiskOperation): void {
    this.touched++;
    if (operation.slowdown >= this.#factor) return;
    const more = this.#factor / operation.slowdown;
    operation.accessMs *= more;
    operation.transferMs *= more;
    operation.slowdown = this.#factor;
  }
}
