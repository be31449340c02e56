import { defineFault } from './fault.ts';
import { changeWhileStopped } from './shared/change-while-stopped.ts';
import { targetSchema, targetText } from './targets.ts';

/**
 * The machine comes back with a copy of another node's disk: a clone restored to the wrong host, a volume attached to
 * the wrong machine. Its own data is gone, and what it finds is whole, valid, and not its own.
 */
export const foreignDisk = defineFault({
  kind: 'foreign-disk',
  summary:
    "ends the process and replaces its disk with a copy of another node's disk. After the duration, the " +
    'process starts on the copy',
  counts: 'disks replaced',
  target: 'nodes',
  duration: 'optional',
  params: { other: targetSchema.describe('the node whose disk is copied; if several nodes match, the first') },
  selectors: ['other'],
  describe: ({ target, params }) => `${target} gets the disk of ${targetText(params.other)}`,
  start: (context) => {
    const { world, targets, group } = context;
    const donor = group('other').find((node) => !targets.includes(node));
    if (donor === undefined) return { stop: () => {}, effects: () => 0 };
    return changeWhileStopped(context, (id) => world.replaceDisk(id, donor.id));
  },
});
