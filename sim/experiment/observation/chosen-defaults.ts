import { sumOf } from '../../base/collections.ts';
import { hasTag, type TrialSetupSummary } from '../../record/schema.ts';
import { isNamedBy } from '../../simulator/faults/targets.ts';
import { layOutClusterNodes } from '../cluster/components.ts';
import { domainsStruckIn } from '../cluster/fault-targets.ts';
import { isLongRun } from '../real-size.ts';
import { SHARED } from '../scenario/defaults/settings.ts';
import type { DefaultedSettings } from '../scenario/loaded-scenario.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';

type Defaults = TrialSetupSummary['defaults'];

/** Those of the defaults that were chosen for all variants which could turn this variant's answer. */
export function summariseChosenDefaults(scenario: TrialScenario, unwritten: DefaultedSettings | undefined): Defaults {
  if (unwritten === undefined) return {};
  const { cluster, faults } = scenario;
  const { defaultable, chosen } = unwritten;
  const valuesAt = (field: string) =>
    Object.entries(chosen).flatMap(([path, value]) => (path.endsWith(field) ? [value] : []));
  const keys = sumOf(valuesAt('.keys.count'), Number);
  const struck = defaultable.includes(SHARED.gateways) ? mostStruckGateways(scenario) : undefined;
  const waits = SHARED.wait in chosen && faults.some(({ kind }) => hasTag(kind, 'restarts'));
  return {
    ...(keys > 0 && { keys }),
    ...(valuesAt('.keys.popularity').length > 0 && { hasEvenKeys: true }),
    ...((SHARED.partitions in chosen || (unwritten.partitions && isLongRun(scenario))) && {
      partitions: cluster.partitions,
    }),
    ...(SHARED.start in chosen && { isSettled: true }),
    ...(SHARED.members in chosen && { metadataMembers: cluster.metadata.count }),
    ...((SHARED.gateways in chosen || struck) && { gateways: cluster.gateways.count }),
    ...(struck && { struck }),
    ...(SHARED.clients in chosen && { clients: cluster.clients.count }),
    ...(waits && { replaceAfterMs: Number(chosen[SHARED.wait]) }),
    ...(SHARED.wholeZone in chosen && { repairsZone: true }),
  };
}

function mostStruckGateways({ cluster, faults }: TrialScenario): Defaults['struck'] {
  const gateways = layOutClusterNodes(cluster).filter(({ role }) => role === 'gateway');
  const [most] = domainsStruckIn(faults, 'gateway')
    .map((name) => ({
      domain: name.startsWith('zone:') ? ('zone' as const) : ('rack' as const),
      gateways: gateways.filter((node) => isNamedBy(name, node)).length,
    }))
    .sort((a, b) => b.gateways - a.gateways);
  return most;
}

/** The setup of a trial that was to start settled, but whose rebalancer did not come to rest. */
export function withUnsettledStart(setup: TrialSetupSummary): TrialSetupSummary {
  return { ...setup, defaults: { ...setup.defaults, isSettled: false } };
}
