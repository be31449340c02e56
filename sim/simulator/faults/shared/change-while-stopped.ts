import type { SimulatedNode } from '../../node.ts';
import type { World } from '../../world.ts';
import type { ActiveFault } from '../fault.ts';

/** Stops the processes, changes their disks or machines, and restarts them when the fault ends. */
export function changeWhileStopped(
  world: World,
  targets: readonly SimulatedNode[],
  change: (id: string) => void,
): ActiveFault {
  const lives = targets.map(({ id }) => {
    world.crash(id, { mode: 'machine' });
    change(id);
    return { id, life: world.node(id).life };
  });
  return {
    stop: () => {
      for (const { id, life } of lives) if (world.node(id).life === life) world.restart(id);
    },
    effects: () => lives.length,
  };
}
