import { isNamedBy } from '../../../simulator/faults/targets.ts';
import { type ClusterNode, isImported, layOutClusterNodes } from '../../cluster/components.ts';
import { domainsStruckIn, targetsIn } from '../../cluster/fault-targets.ts';
import { DEFAULT_GATEWAYS, type TrialScenario } from '../../schema/scenario-schema.ts';
import { SHARED, type SharedDefaults } from './settings.ts';

const MEMBERS = 3;

/** Enough metadata members and gateways to outlive the loss of a zone or rack that any variant strikes. */
export function chooseServices(scenarios: readonly TrialScenario[]): SharedDefaults {
  const isReplicated = scenarios.some((each) => strikesLeader(each) || struckDomainsOf(each, 'metadata').length > 0);
  return {
    ...(isReplicated && { [SHARED.members]: MEMBERS }),
    [SHARED.gateways]: Math.max(DEFAULT_GATEWAYS, ...scenarios.map(countGatewayDomains)),
  };
}

/** The number of zones if one is struck, or of racks if one of those is; otherwise 1. Each gets a gateway. */
export function countGatewayDomains(scenario: TrialScenario): number {
  const domains = struckDomainsOf(scenario, 'gateway');
  if (domains.some(isRack)) return racksOf(layOutClusterNodes(scenario.cluster)).length;
  return domains.length > 0 ? scenario.cluster.zones.length : 1;
}

/** The racks for metadata members and gateways, where dealing them out in turn would not let them survive. */
export function placeServices(scenario: TrialScenario): SharedDefaults {
  const domains = struckDomainsOf(scenario, 'metadata');
  if (domains.length === 0) return {};
  const nodes = layOutClusterNodes(scenario.cluster);
  const hasGateway = new Set(nodes.filter(({ role }) => role === 'gateway').map(rackOf));
  // Groups and overrides may name racks that the turns do not reach.
  const racks = racksOf(nodes);
  const missesRacks =
    struckDomainsOf(scenario, 'gateway').some(isRack) &&
    scenario.cluster.gateways.count >= racks.length &&
    racks.some((rack) => !hasGateway.has(rack));
  return {
    [SHARED.gatewayRacks]: missesRacks ? racks : undefined,
    [SHARED.memberRacks]: scenario.cluster.metadata.count === MEMBERS ? racksForQuorum(domains, nodes) : undefined,
  };
}

/**
 * Racks that keep the majority of the members outside the struck domains; undefined if the turns do that already. No
 * cluster is built to outlive the loss of most of its racks, so that leaves the members where they are too.
 */
function racksForQuorum(domains: readonly string[], nodes: readonly ClusterNode[]): string[] | undefined {
  const isStruck = (node: ClusterNode) => domains.some((name) => isNamedBy(name, node));
  const struckMembers = nodes.filter((node) => node.role === 'metadata' && !node.standby && isStruck(node));
  const struck = racksOf(nodes.filter(isStruck));
  const spared = racksOf(nodes.filter((node) => !isStruck(node)));
  const [first] = spared;
  const losesMost = domains.length > 1 && spared.length < struck.length;
  if (first === undefined || struckMembers.length < 2 || losesMost) return undefined;
  return [struck[0] ?? first, first, spared[1] ?? first];
}

function strikesLeader({ faults }: TrialScenario): boolean {
  const restarted = targetsIn(faults.filter(({ kind }) => kind === 'rolling-restart'));
  return (
    targetsIn(faults).some((name) => name === 'leader' || name === 'follower') ||
    restarted.some((name) => ['all', 'servers', 'role:metadata'].includes(name))
  );
}

/** The services of an imported cluster stand in its zones, but outside its racks. */
function struckDomainsOf({ faults, cluster }: TrialScenario, role: 'metadata' | 'gateway'): string[] {
  return domainsStruckIn(faults, role).filter((name) => !(isRack(name) && isImported(cluster)));
}

/** The racks that have a running data node. */
function racksOf(nodes: readonly ClusterNode[]): string[] {
  return [...new Set(nodes.filter(({ role, standby }) => role === 'data' && !standby).map(rackOf))];
}

const rackOf = ({ zone, rack }: ClusterNode) => `${zone}/${rack}`;
const isRack = (domain: string) => domain.startsWith('rack:');
