import { defineFault } from './fault.ts';
import { changeWhileStopped } from './shared/change-while-stopped.ts';

/** The machine comes back with a new, empty disk. */
export const wipeDisk = defineFault({
  kind: 'wipe-disk',
  summary: 'ends the process and erases its disk. After the duration, the process starts again on the empty disk',
  counts: 'disks wiped',
  target: 'nodes',
  duration: 'optional',
  params: {},
  describe: ({ target }) => `wipe the disk of ${target}`,
  start: (context) => changeWhileStopped(context, (id) => context.world.wipeDisk(id)),
});

/**
 * A machine is set up again under its old name as if it were new. It may then do everything that a first start may do:
 * metadata nodes that ask no other initial member would bootstrap a second group while the old one still runs elsewhere
 * (SeaweedFS issue 10880).
 */
export const replaceMachine = defineFault({
  kind: 'replace-machine',
  summary:
    'replaces each target with a new, empty machine of the same name. The machine acts as on a first ' +
    'start, so it bootstraps the cluster a second time unless a peer knows the cluster',
  counts: 'machines replaced',
  target: 'nodes',
  duration: 'optional',
  params: {},
  describe: ({ target }) => `replace ${target}`,
  start: (context) => {
    for (const { id } of context.targets) context.world.endLastingOutages(id);
    return changeWhileStopped(context, (id) => context.world.replaceMachine(id));
  },
});
