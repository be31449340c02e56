import { loadsByPath } from '../../traffic/schema.ts';
import { storesAllKeys } from '../demand/stored-keys.ts';
import { isLongRun, startsAsListed } from '../real-size.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import type { Override } from './file/override.ts';
import { valueAt, withSetting } from './file/set-path.ts';

/** The settings whose defaults are chosen once for all variants, and how a variant takes them. */

export const SHARED = {
  start: 'cluster.start',
  partitions: 'cluster.partitions',
  members: 'cluster.metadata.count',
  memberRacks: 'cluster.metadata.racks',
  gateways: 'cluster.gateways.count',
  clients: 'cluster.clients.count',
  wait: 'cluster.settings.metadata.replaceAfterMs',
  hostWait: 'cluster.settings.metadata.zoneGuard.wholeHostAfterMs',
  wholeZone: 'cluster.settings.metadata.zoneGuard.wholeZone',
  maxFraction: 'cluster.settings.metadata.zoneGuard.maxFraction',
} as const;

/** Values by their path in a scenario. */
export type SharedDefaults = Readonly<Record<string, unknown>>;

/** These rebalancers have nothing to do while the data lies where the placement puts it. */
const AT_REST: readonly unknown[] = ['placement-target', 'none'];

/** The paths at which a variant takes a shared default: those that are not written, and that have an effect on it. */
export function openSettingsOf(scenario: TrialScenario, raw: unknown): string[] {
  const lacks = (path: string) => valueAt(raw, path) === undefined;
  const loads = loadsByPath(scenario.traffic).flatMap(([path, load]) =>
    'keys' in load && lacks(`${path}.workload`) ? path : [],
  );
  const ofLongRun = [
    SHARED.wait,
    SHARED.wholeZone,
    SHARED.maxFraction,
    ...(lacks(SHARED.wait) ? [SHARED.hostWait] : []),
    ...loads.map((path) => `${path}.keys.popularity`),
    ...(storesAllKeys(scenario) ? [] : loads.map((path) => `${path}.keys.count`)),
  ];
  return [
    SHARED.partitions,
    SHARED.members,
    SHARED.gateways,
    SHARED.clients,
    ...(lacks(SHARED.members) ? [SHARED.memberRacks] : []),
    ...(AT_REST.includes(scenario.cluster.rebalancer.name) || startsAsListed(scenario) ? [] : [SHARED.start]),
    ...(isLongRun(scenario) ? ofLongRun : []),
  ].filter(lacks);
}

/** What a command must repeat. It chooses the same defaults again. */
export function withoutSharedDefaults<T extends object>(overrides: readonly T[]): T[] {
  return overrides.filter((each) => !('origin' in each && each.origin === 'default'));
}

/** The shared defaults among the overrides that a variant takes. */
export function defaultsTakenAt(open: readonly string[], overrides: readonly Override[]): SharedDefaults {
  const taken = overrides.filter(({ origin, path }) => origin === 'default' && open.includes(path));
  return Object.fromEntries(taken.map(({ path, value }) => [path, value]));
}

export function withDefaults<T extends TrialScenario>(scenario: T, defaults: SharedDefaults): T {
  return Object.entries(defaults).reduce<unknown>(
    (root, [path, value]) => withSetting(root, { path, value }),
    scenario,
  ) as T;
}
