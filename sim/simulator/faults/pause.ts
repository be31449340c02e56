import { defineFault } from './fault.ts';
import { holdingFault } from './shared/holding.ts';

/** The process stops (SIGSTOP, a long garbage collection, a frozen virtual machine), then goes on. */
export const pause = defineFault({
  kind: 'pause',
  summary: 'suspends the process; messages and timers wait until it resumes',
  counts: 'processes stopped',
  target: 'nodes',
  duration: 'optional',
  params: {},
  describe: ({ target }) => `pause ${target}`,
  start: ({ world, targets }) => holdingFault(targets.flatMap(({ id }) => world.holdPaused(id) ?? [])),
});
