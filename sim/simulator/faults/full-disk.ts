import { z } from 'zod';
import { defineFault } from './fault.ts';
import { AbortedProcessRestarter, planRestarts } from './shared/restarter.ts';

/**
 * Another program on the machine fills the disk (logs, a neighbour). A process that aborts is restarted when the fault
 * ends.
 */
export const fullDisk = defineFault({
  kind: 'full-disk',
  summary: 'lets another program fill the disk, until only `freeBytes` are free',
  counts: 'bytes taken',
  target: 'nodes',
  duration: 'optional',
  params: { freeBytes: z.number().nonnegative().default(0).describe('free space left to the process') },
  describe: ({ target, params }) =>
    `full disk of ${target}${params.freeBytes > 0 ? `, ${params.freeBytes} bytes left` : ''}`,
  start: ({ world, targets, params, endMs }) => {
    const taken = targets.map(({ disk }) => {
      const free = disk.capacityBytes - disk.usedBytes - disk.foreignBytes;
      const bytes = Math.max(0, free - params.freeBytes);
      disk.foreignBytes += bytes;
      return { disk, bytes };
    });
    planRestarts(targets, endMs);
    return {
      stop: () => {
        for (const { disk, bytes } of taken) disk.foreignBytes -= bytes;
        new AbortedProcessRestarter(world, targets).onEvent();
      },
      effects: () => taken.reduce((sum, { bytes }) => sum + bytes, 0),
    };
  },
});
