import type { ActiveFault, FaultContext } from '../fault.ts';
import { holdingFault } from './holding.ts';

/** Stops the processes, changes their disks or machines, and keeps them down until the fault ends. */
export function changeWhileStopped(
  { world, targets, endMs }: FaultContext<unknown>,
  change: (id: string) => void,
): ActiveFault {
  const releases = targets.flatMap(({ id }) => {
    const release = world.holdDown(id, { mode: 'machine', forGood: endMs === Number.POSITIVE_INFINITY });
    if (release) change(id);
    return release ?? [];
  });
  return holdingFault(releases);
}
