import type { ActiveFault } from '../fault.ts';

/** A fault that holds nodes down or paused, given the function that releases each node that it has affected. */
export function holdingFault(releases: readonly (() => void)[]): ActiveFault {
  return {
    stop: () => {
      for (const release of releases) release();
    },
    effects: () => releases.length,
  };
}
