import { loadsByPath } from '../../../traffic/schema.ts';
import { storesAllKeys } from '../../demand/stored-keys.ts';
import { isLongRun, startsAsListed } from '../../real-size.ts';
import { isFuzzTrial, type TrialScenario } from '../../schema/scenario-schema.ts';
import { isSavedTrial } from '../file/saved-trials.ts';
import { valueAt } from '../file/set-path.ts';
import { canGiveUpLostZones } from './repair-rules.ts';
import { placeServices } from './services.ts';
import { SHARED, type SharedDefaults, withDefaults } from './settings.ts';

/** Decides which of the defaults that were chosen for all variants one variant takes. */

/** These rebalancers have nothing to do while the data lies where the placement puts it. */
const AT_REST: readonly unknown[] = ['placement-target', 'none'];

/** The settings that a variant leaves unwritten, and whose default has an effect on it. */
export function defaultablePathsOf(scenario: TrialScenario, raw: unknown): string[] {
  // A trial that the fuzzer or a study saved must play as it did when it was found.
  if (isFuzzTrial(scenario) || isSavedTrial(scenario)) return [];
  const lacks = (path: string) => valueAt(raw, path) === undefined;
  return [
    SHARED.partitions,
    SHARED.members,
    SHARED.gateways,
    SHARED.clients,
    ...(lacks(SHARED.members) ? [SHARED.memberRacks] : []),
    ...(lacks(SHARED.gateways) ? [SHARED.gatewayRacks] : []),
    ...(AT_REST.includes(scenario.cluster.rebalancer.name) || startsAsListed(scenario) ? [] : [SHARED.start]),
    ...(isLongRun(scenario) ? pathsOfLongRun(scenario, lacks) : []),
  ].filter(lacks);
}

function pathsOfLongRun(scenario: TrialScenario, lacks: (path: string) => boolean): string[] {
  const loads = loadsByPath(scenario.traffic).flatMap(([path, load]) =>
    'keys' in load && lacks(`${path}.workload`) ? path : [],
  );
  return [
    SHARED.wait,
    ...(lacks(SHARED.wait) ? [SHARED.hostWait] : []),
    ...(canGiveUpLostZones(scenario) ? [SHARED.wholeZone, SHARED.maxFraction] : []),
    ...loads.map((path) => `${path}.keys.popularity`),
    ...(storesAllKeys(scenario) ? [] : loads.map((path) => `${path}.keys.count`)),
  ];
}

/** The numbers of services are those of all variants. Their racks follow from this variant's racks and faults. */
export function defaultsTakenBy(
  scenario: TrialScenario,
  defaultable: readonly string[],
  shared: SharedDefaults,
): SharedDefaults {
  const takenOf = (defaults: SharedDefaults) =>
    Object.fromEntries(
      Object.entries(defaults).filter(([path, value]) => value !== undefined && defaultable.includes(path)),
    );
  const taken = takenOf(shared);
  return { ...taken, ...takenOf(placeServices(withDefaults(scenario, taken))) };
}
