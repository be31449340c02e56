import type { Override } from '../file/override.ts';
import { withSetting } from '../file/set-path.ts';

/** The settings whose defaults depend on the scenario. */
export const SHARED = {
  start: 'cluster.start',
  partitions: 'cluster.partitions',
  members: 'cluster.metadata.count',
  memberRacks: 'cluster.metadata.racks',
  gateways: 'cluster.gateways.count',
  gatewayRacks: 'cluster.gateways.racks',
  clients: 'cluster.clients.count',
  wait: 'cluster.settings.metadata.replaceAfterMs',
  hostWait: 'cluster.settings.metadata.zoneGuard.wholeHostAfterMs',
  wholeZone: 'cluster.settings.metadata.zoneGuard.wholeZone',
  maxFraction: 'cluster.settings.metadata.zoneGuard.maxFraction',
} as const;

/** Values by their path in a scenario. */
export type SharedDefaults = Readonly<Record<string, unknown>>;

/** Leaves the chosen defaults out of a command's settings, since the command chooses them again. */
export function withoutSharedDefaults<T extends object>(overrides: readonly T[]): T[] {
  return overrides.filter((each) => !('origin' in each && each.origin === 'default'));
}

export function sharedDefaultsIn(overrides: readonly Override[]): SharedDefaults {
  return Object.fromEntries(
    overrides.flatMap(({ origin, path, value }) => (origin === 'default' ? [[path, value]] : [])),
  );
}

export function withDefaults<T>(scenario: T, defaults: SharedDefaults): T {
  return Object.entries(defaults).reduce<unknown>(
    (root, [path, value]) => withSetting(root, { path, value }),
    scenario,
  ) as T;
}
