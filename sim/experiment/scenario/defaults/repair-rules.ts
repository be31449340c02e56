import { hasTag } from '../../../record/schema.ts';
import { isNamedBy } from '../../../simulator/faults/targets.ts';
import { SYSTEMS, type System } from '../../../topology/systems.ts';
import { layOutClusterNodes } from '../../cluster/components.ts';
import { metadataSettings } from '../../cluster/settings.ts';
import { redundancySchemeOf } from '../../schema/cluster-code.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';
import { SHARED, type SharedDefaults } from './settings.ts';

/** A long run waits for a node as long as stores of its size do. A variant that can give up its lost zones does so. */
export function chooseRepairRules(scenarios: readonly TrialScenario[]): SharedDefaults {
  const waits = scenarios.map((scenario) => systemOf(scenario).wait);
  // The store requires a wait of at least twice the time after which a node counts as down.
  const leastMs = scenarios.map(({ cluster }) => 2 * (metadataSettings(cluster)?.downAfterMs ?? 0));
  const diskMs = Math.max(...waits.map((wait) => wait.diskMs), ...leastMs);
  const hostMs = Math.max(...waits.map((wait) => wait.hostMs));
  return {
    [SHARED.wait]: diskMs,
    ...(hostMs > diskMs && { [SHARED.hostWait]: hostMs }),
    [SHARED.wholeZone]: true,
    [SHARED.maxFraction]: 1,
  };
}

function systemOf({ listing }: TrialScenario): System {
  return Object.values<System>(SYSTEMS).find(({ name }) => name === listing?.system) ?? SYSTEMS.any;
}

/** Whether whole zones crash for good, and the others, with any that join, can keep the copies apart. */
export function canGiveUpLostZones({ cluster, faults, listing }: TrialScenario): boolean {
  const crashes = faults.filter(({ kind, duration }) => kind === 'crash' && duration === undefined);
  const targets = crashes.flatMap(({ target }) => target).filter((target) => typeof target === 'string');
  if (listing !== undefined || targets.length === 0) return false;
  const mayJoin = faults.some(({ kind }) => hasTag(kind, 'adds'));
  const disks = layOutClusterNodes(cluster)
    .filter(({ role, standby }) => role === 'data' && (!standby || mayJoin))
    .map((node) => ({ ...cluster.data.overrides[node.id], ...node }));
  const isLost = (disk: (typeof disks)[number]) => targets.some((name) => isNamedBy(name, disk));
  const zones = [...Map.groupBy(disks, ({ zone }) => zone).values()];
  const left = zones.filter((zone) => zone.some((disk) => !isLost(disk))).length;
  const { striped, width, parityShards } = redundancySchemeOf(cluster);
  return left < zones.length && left * (striped ? parityShards : 1) >= width;
}
