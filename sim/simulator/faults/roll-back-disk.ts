import { z } from 'zod';
import { defineFault } from './fault.ts';

/** A backup or a snapshot of a volume is started by mistake. What the process finds is whole and its own, but old. */
export const rollBackDisk = defineFault({
  kind: 'roll-back-disk',
  summary:
    'restarts the targets on old snapshots of their disks. The snapshots are taken when the fault begins, ' +
    'and put in after `afterMs`. After the duration, the targets restart on their original disks. Target ' +
    "either all metadata members together, or data nodes. A data node's disk then counts as lost",
  counts: 'disks rolled back',
  target: 'nodes',
  duration: 'optional',
  params: {
    afterMs: z
      .number()
      .positive()
      .default(5_000)
      .describe('age of the snapshots when they are put in; this time is part of the duration'),
  },
  describe: ({ target, params }) => `copy the disk of ${target}, and go back to it after ${params.afterMs} ms`,
  start: ({ world, targets, params }) => {
    let spares = targets.map(({ id }) => world.imageOf(id));
    let swaps = 0;
    const swap = () => {
      const running = targets.filter((node) => node.running);
      for (const { id } of running) world.crash(id, { mode: 'process' });
      spares = spares.map((image) => world.swapDisk(image, swaps === 0 ? 'older' : 'original'));
      swaps += 1;
      for (const { id } of running) world.restart(id);
    };
    const due = world.kernel.schedule(params.afterMs, { onEvent: swap }, 0, undefined);
    return {
      stop: () => (swaps === 0 ? world.kernel.cancel(due) : swap()),
      effects: () => (swaps === 0 ? 0 : targets.length),
    };
  },
});
