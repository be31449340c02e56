import { z } from 'zod';
import type { DiskOperation, DiskOverlay } from '../disk/disk-operation.ts';
import { defineFault } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';
import { type SlowdownFunction, slowdownUntil } from './shared/slowdown.ts';

/**
 * Every disk operation takes longer. Of several such faults the worst counts. Multiplied, they would make an operation
 * outlast all of them by minutes.
 */
export const slowDisk = defineFault({
  kind: 'slow-disk',
  summary:
    'multiplies the access time and the transfer time of every disk operation. It does not multiply the ' +
    'waits that `disk-stalls` or `iops-limit` add',
  counts: 'operations slowed',
  target: 'nodes',
  duration: 'optional',
  params: {
    factor: z.number().gt(1).describe('how many times slower the target becomes'),
    called: z.string().min(1).max(40).optional().describe('its name in reports; "slow disk" by default'),
  },
  detail: ({ factor }) => `× ${factor}`,
  describe: ({ target, params, detail }) => `${params.called ?? 'slow disk'} ${detail} on ${target}`,
  start: ({ world, targets, params, endMs }) =>
    applyOverlays(
      targets,
      ({ disk }) => disk.overlays,
      () => new SlowDisk(slowdownUntil(world.kernel, params.factor, endMs)),
    ),
});

class SlowDisk implements DiskOverlay {
  touched = 0;
  readonly #slowdown: SlowdownFunction;

  constructor(slowdown: SlowdownFunction) {
    this.#slowdown = slowdown;
  }

  apply(operation: DiskOperation): void {
    this.touched++;
    const workMs = operation.accessMs - operation.heldMs;
    const factor = this.#slowdown((workMs + operation.transferMs) / operation.slowdown);
    if (operation.slowdown >= factor) return;
    const more = factor / operation.slowdown;
    operation.accessMs = workMs * more + operation.heldMs;
    operation.transferMs *= more;
    operation.slowdown = factor;
  }
}
