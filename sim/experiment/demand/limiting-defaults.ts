import { type DefaultHardware, GROUPS, settingOf } from '../../notices/resources.ts';
import type { ScenarioFacts } from '../../notices/scenario.ts';
import { type ResourcePoolUtilisation, UTILISATION_TARGETS } from './demand.ts';

/** The speeds at which Ethernet is sold, in Gbit/s. */
const LINK_SPEEDS = [1, 2.5, 5, 10, 25, 50, 100, 200, 400, 800];

/**
 * Finds the pools that are overloaded because of default hardware, and settings that relieve all of them. Adding
 * gateways and clients is preferred to faster links, which would also change the data nodes under study.
 */
export function findDefaultHardwareBottlenecks(
  demand: readonly ResourcePoolUtilisation[],
  defaults: DefaultHardware,
): ScenarioFacts['limiting-defaults'] | undefined {
  const { counts, cores, linkBytesPerS } = defaults;
  const lifts = demand
    .filter((pool) => growthNeededBy(pool) > 1)
    .sort((a, b) => b.mean - a.mean)
    .flatMap((pool) => {
      const { resource, role } = pool;
      const factor = growthNeededBy(pool);
      const lift = (path: string, value: number) => ({ pool, path, factor, value: Math.ceil(factor * value) });
      if (role === null) return [];
      if (counts[role]) return lift(`cluster.${GROUPS[role]}.count`, counts[role]);
      if (resource === 'cpu' && cores[role]) return lift(settingOf(pool), cores[role]);
      return resource === 'link' && linkBytesPerS ? lift(settingOf(pool), linkBytesPerS) : [];
    });
  if (lifts.length === 0) return undefined;
  const newLinks = Math.max(0, ...lifts.map(({ path, factor }) => (path.endsWith('PerS') ? factor : 0)));
  const needed = lifts.filter(({ pool, factor }) => pool.resource !== 'link' || factor >= newLinks);
  const set = Array.from(
    Map.groupBy(needed, ({ path }) => path),
    ([path, same]) => {
      const most = Math.max(...same.map(({ value }) => value));
      return `${path}=${path.endsWith('PerS') ? `${roundUpToEthernetGbps(most)}Gbps` : most}`;
    },
  );
  return { pools: lifts.map(({ pool }) => pool), defaults, set };
}

/** The factor by which a pool that is too busy must grow to have ample room; 1 for any other pool. */
export function growthNeededBy({ mean, peak }: Pick<ResourcePoolUtilisation, 'mean' | 'peak'>): number {
  const { aim, most, second } = UTILISATION_TARGETS;
  return mean > most || peak > second ? Math.max(mean / aim, peak / most) : 1;
}

/** The slowest standard Ethernet speed, in Gbit/s, that carries this rate. Below 1 Gbit/s, the rate itself. */
export function roundUpToEthernetGbps(bytesPerS: number): number {
  const needed = (8 * bytesPerS) / 1e9;
  if (needed < 1) return Number(needed.toPrecision(2));
  return LINK_SPEEDS.find((speed) => speed >= needed) ?? Math.ceil(needed);
}
