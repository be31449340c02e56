import { loadsByPath } from '../../traffic/schema.ts';
import { anyVariantHasReadCache, hasClientCache } from '../cluster/machines.ts';
import { isLongRun } from '../real-size.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';

/**
 * What makes the windows of a long run store every object, and not only those that they request. Caches depend on the
 * other objects too, and the requests of a closed loop are not known beforehand.
 */
export function whyWindowsStoreAll(scenario: TrialScenario): 'caches' | 'a closed loop' | undefined {
  if (anyVariantHasReadCache(scenario.cluster) || hasClientCache(scenario)) return 'caches';
  const loads = loadsByPath(scenario.traffic);
  return loads.some(([, load]) => 'arrivals' in load && load.arrivals.kind === 'closed-loop')
    ? 'a closed loop'
    : undefined;
}

/** Whether a trial holds every object in memory, which limits their number. */
export function storesAllKeys(scenario: TrialScenario): boolean {
  return !isLongRun(scenario) || whyWindowsStoreAll(scenario) !== undefined;
}
