import { ROLE_NOUNS } from '../../../reports/answer/wording/resources.ts';
import { machineOf } from '../../experiment/cluster/machines.ts';
import { usualLinkGbps } from '../../experiment/demand/limiting-defaults.ts';
import type { ClusterSpec } from '../../experiment/schema/scenario-schema.ts';
import { GROUPS, type Pool, RESOURCES, ROLES, settingOf } from '../../notices/resources.ts';
import { formatBytes } from '../../units.ts';
import type { Settings } from '../changed-variant.ts';

/** A full resource does not show by how much it falls short. */
const FACTORS = [2, 4, 8];

interface Upgrade {
  readonly words: string;
  readonly settings: Settings;
}

/** The changes that give more of these resources, the smallest first. */
export function upgradesOf(pools: readonly Pool[], cluster: ClusterSpec): Upgrade[] {
  return FACTORS.flatMap((factor) => pools.flatMap((pool) => upgradeOf(pool, cluster, factor) ?? []));
}

/** The kinds of resource that these settings upgrade. */
export function upgradedBy(settings: Settings): Pool['resource'][] {
  return RESOURCES.filter((resource) => ROLES.some((role) => settingOf({ resource, role }) in settings));
}

function upgradeOf(pool: Pool, cluster: ClusterSpec, factor: number): Upgrade | undefined {
  const { resource, role } = pool;
  const upgrade = (words: string, value: number | string) => ({ words, settings: { [settingOf(pool)]: value } });
  if (resource === 'link' || resource === 'uplink') {
    const { bandwidthPerS, rackUplinkPerS = 0 } = cluster.network;
    const speed = usualLinkGbps(factor * (resource === 'link' ? bandwidthPerS : rackUplinkPerS));
    return upgrade(`${resource}s of ${speed} Gbit/s`, `${speed}Gbps`);
  }
  if (role === null) return undefined;
  const { cpu, disk } = machineOf(role, cluster[GROUPS[role]]);
  const owner = `for each ${ROLE_NOUNS[role]}`;
  if (resource === 'cpu') return upgrade(`${factor * cpu.cores} cores ${owner}`, factor * cpu.cores);
  const bytesPerS = factor * disk.bandwidthBytesPerS;
  // The catalogue adds disks for data by adding nodes.
  return role === 'data' ? undefined : upgrade(`a disk of ${formatBytes(bytesPerS)}/s ${owner}`, bytesPerS);
}
