import { isNamedBy } from '../../../simulator/faults/targets.ts';
import { type ClusterNode, isImported, layOutClusterNodes } from '../../cluster/components.ts';
import { domainsStruckIn, targetsIn } from '../../cluster/fault-targets.ts';
import { DEFAULT_GATEWAYS, type TrialScenario } from '../../schema/scenario-schema.ts';
import { SHARED, type SharedDefaults } from '../shared-settings.ts';

const MEMBERS = 3;

/** Metadata and gateways lose their share in any one zone or rack that a variant strikes, and outlive that. */
export function chooseServices(scenarios: readonly TrialScenario[]): SharedDefaults {
  const domains = [...new Set(scenarios.flatMap(({ faults }) => domainsStruckIn(faults, 'metadata')))];
  const ofGateways = scenarios.flatMap(({ faults }) => domainsStruckIn(faults, 'gateway'));
  const isReplicated = scenarios.some((scenario) => strikesLeader(scenario) || hasServicesIn(domains, scenario));
  return {
    ...(isReplicated && { [SHARED.members]: MEMBERS, [SHARED.memberRacks]: racksForQuorum(domains, scenarios) }),
    [SHARED.gateways]: Math.max(DEFAULT_GATEWAYS, ...scenarios.map((each) => placesLike(ofGateways, each))),
  };
}

function strikesLeader({ faults }: TrialScenario): boolean {
  const restarted = targetsIn(faults.filter(({ kind }) => kind === 'rolling-restart'));
  return (
    targetsIn(faults).some((name) => name === 'leader' || name === 'follower') ||
    restarted.some((name) => ['all', 'servers', 'role:metadata'].includes(name))
  );
}

/** The services of an imported cluster stand in its zones, but outside its racks. */
function hasServicesIn(domains: readonly string[], { cluster }: TrialScenario): boolean {
  return domains.some((name) => name.startsWith('zone:') || !isImported(cluster));
}

/** The number of zones, or of racks if one is struck. Services are dealt out in turn, so each then has one. */
export function placesLike(domains: readonly string[], scenario: TrialScenario): number {
  const { zones, racksPerZone } = scenario.cluster;
  const racks = domains.filter((name) => name.startsWith('rack:'));
  if (hasServicesIn(racks, scenario)) return zones.length * racksPerZone;
  return hasServicesIn(domains, scenario) ? zones.length : 1;
}

/**
 * With only two zones or racks, members that are dealt out in turn have their majority in the first. Returns racks that
 * keep the majority outside the struck domains; undefined if that is not needed, or not possible.
 */
function racksForQuorum(domains: readonly string[], scenarios: readonly TrialScenario[]): string[] | undefined {
  const layouts = scenarios.map(({ cluster }) =>
    layOutClusterNodes({ ...cluster, metadata: { ...cluster.metadata, count: MEMBERS, standby: 0 } }),
  );
  const losesQuorum = (nodes: readonly ClusterNode[]) =>
    domains.some((name) => nodes.filter((node) => node.role === 'metadata' && isNamedBy(name, node)).length > 1);
  if (!layouts.some(losesQuorum)) return undefined;
  const racksOf = (isStruck: boolean) =>
    layouts
      .map((nodes) =>
        nodes
          .filter(({ role, standby }) => role === 'data' && !standby)
          .filter((node) => domains.some((name) => isNamedBy(name, node)) === isStruck)
          .map(({ zone, rack }) => `${zone}/${rack}`),
      )
      .reduce((common, racks) => [...new Set(common)].filter((rack) => racks.includes(rack)));
  const [first, second = first] = new Set(racksOf(false));
  const [struck = first] = racksOf(true);
  return struck && first && second ? [struck, first, second] : undefined;
}
