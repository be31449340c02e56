import { defineFault } from './fault.ts';

/** The process stops (SIGSTOP, a long garbage collection, a frozen virtual machine), then goes on. */
export const pause = defineFault({
  kind: 'pause',
  summary: 'suspends the process; messages and timers wait until it resumes',
  counts: 'processes stopped',
  target: 'nodes',
  duration: 'optional',
  params: {},
  describe: ({ target }) => `pause ${target}`,
  start: ({ world, targets }) => {
    const stopped = targets.filter((node) => world.pause(node.id)).map(({ id, life }) => ({ id, life }));
    return {
      stop: () => {
        for (const { id, life } of stopped) if (world.node(id).life === life) world.resume(id);
      },
      effects: () => stopped.length,
    };
  },
});
