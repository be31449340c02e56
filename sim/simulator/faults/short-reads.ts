import { z } from 'zod';
import { percent } from '../../base/units.ts';
import type { RandomStream } from '../../host.ts';
import type { DiskOperation, DiskOverlay } from '../disk/disk-operation.ts';
import { defineFault } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';

/** Maximum number of pieces of a read. */
const MAX_PIECES = 4;

/**
 * A read gives fewer bytes than were asked for, as read(2) may. A host asks again for the rest until it has all
 * (`sim/live` does), so its process never sees half a read: it waits longer, and the disk has more to do.
 */
export const shortReads = defineFault({
  kind: 'short-reads',
  summary:
    'lets a share of the disk reads come in pieces: the rest is asked for again, which takes another access each time',
  counts: 'reads cut short',
  target: 'nodes',
  duration: 'optional',
  params: { rate: z.number().gt(0).max(1).describe('share of the reads, 0 to 1') },
  describe: ({ target, params }) => `${percent(params.rate)} short reads on ${target}`,
  start: ({ targets, params, random }) =>
    applyOverlays(
      targets,
      ({ disk }) => disk.overlays,
      () => new ShortReads(params.rate, random),
    ),
});

class ShortReads implements DiskOverlay {
  touched = 0;
  readonly #rate: number;
  readonly #random: RandomStream;

  constructor(rate: number, random: RandomStream) {
    this.#rate = rate;
    this.#random = random;
  }

  apply(operation: DiskOperation): void {
    if (operation.kind !== 'read' || !operation.result.ok || this.#random.next() >= this.#rate) return;
    operation.accessMs *= 2 + this.#random.below(MAX_PIECES - 1);
    this.touched++;
  }
}
