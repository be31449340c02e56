import { ROLE_NOUNS } from '../../../reports/answer/messages/resources.ts';
import { parseBitRate } from '../../base/units.ts';
import { mergeMachineSpec } from '../../experiment/cluster/machines.ts';
import { roundUpToEthernetGbps } from '../../experiment/demand/limiting-defaults.ts';
import type { ClusterSpec } from '../../experiment/schema/scenario-schema.ts';
import { GROUPS, RESOURCES, type ResourcePool, ROLES, settingOf } from '../../notices/resources.ts';
import { meanOf } from '../../simulator/queueing/sampler.ts';
import type { Settings } from '../changed-variant.ts';

/** The upgrade factors to try. Several are needed, since a saturated resource does not show how much it lacks. */
const FACTORS = [2, 4, 8];

interface Upgrade {
  readonly words: string;
  readonly settings: Settings;
}

/** Lists the hardware upgrades for these saturated resources, the smallest factor first. */
export function upgradesOf(pools: readonly ResourcePool[], cluster: ClusterSpec): Upgrade[] {
  return FACTORS.flatMap((factor) => pools.flatMap((pool) => upgradeOf(pool, cluster, factor) ?? []));
}

/** The hardware that these settings upgrade, and by what factor. */
export function upgradeFactorsOf(settings: Settings, cluster: ClusterSpec) {
  return RESOURCES.flatMap((resource) => {
    const pool = ROLES.map((role) => ({ resource, role })).find((each) => settingOf(each) in settings);
    if (pool === undefined) return [];
    const value = settings[settingOf(pool)];
    return { resource, factor: (parseBitRate(String(value)) ?? Number(value)) / sizeOf(pool, cluster) };
  });
}

function upgradeOf(pool: ResourcePool, cluster: ClusterSpec, factor: number): Upgrade | undefined {
  const { resource, role } = pool;
  const size = factor * sizeOf(pool, cluster);
  const path = settingOf(pool);
  if (role === null || resource === 'link') {
    const speed = roundUpToEthernetGbps(size);
    return { words: `${resource}s of ${speed} Gbit/s`, settings: { [path]: `${speed}Gbps` } };
  }
  if (resource === 'cpu') return { words: `${size} cores for each ${ROLE_NOUNS[role]}`, settings: { [path]: size } };
  // Data disks get no upgrade here, since another candidate change adds data nodes.
  if (role !== 'metadata') return undefined;
  const syncMs = meanOf(mergeMachineSpec(role, cluster.metadata).disk.syncMs) / factor;
  return {
    words: `disks ${factor} times as fast for metadata`,
    settings: { [path]: size, 'cluster.metadata.disk.sync': syncMs },
  };
}

/** The configured capacity of a resource: cores, or bandwidth in bytes a second. */
function sizeOf({ resource, role }: ResourcePool, cluster: ClusterSpec): number {
  const { bandwidthPerS, rackUplinkPerS = Infinity } = cluster.network;
  const { cpu, disk } = mergeMachineSpec(role ?? 'data', cluster[GROUPS[role ?? 'data']]);
  return { cpu: cpu.cores, disk: disk.bandwidthBytesPerS, link: bandwidthPerS, uplink: rackUplinkPerS }[resource];
}
