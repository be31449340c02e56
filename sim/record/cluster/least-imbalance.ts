import type { ClusterMap, MapNode } from '../../algorithms/cluster-map.ts';
import { codeIn } from '../../algorithms/codes/code.ts';
import { DOMAIN_LEVELS, type DomainLevel, domainLimitOf, domainNameOf } from '../../algorithms/codes/domain-limit.ts';
import { sumOf } from '../../base/collections.ts';
import type { NodeId } from '../../host.ts';
import type { FigureValue } from '../figure-value.ts';
import { roundValue } from '../round.ts';

/** A forced imbalance below this shows as 1.00. */
export const MIN_FORCED = 1.005;
const ROUNDING = 1e-9;
const RECORD_PRECISION = 1e-5;
const BISECTIONS = 50;

/** A failure domain, with the fewest and the most replicas of one partition that it holds. */
interface Domain {
  readonly least: number;
  readonly most: number;
  readonly parts: readonly (Domain | MapNode)[];
}

/**
 * The lowest data imbalance that any rebalancer could reach while it keeps replicas as far apart as the store does.
 * Undefined if failure domains force none, or if some replicas are not on the counted nodes yet.
 *
 * @param counted - The nodes over which the imbalance is measured.
 * @param sizes - With `equal` partitions, a node holds a whole number of equal replicas, which raises the bound.
 */
export function leastImbalance(map: ClusterMap, counted: ReadonlySet<NodeId>, sizes: 'equal' | 'any') {
  const { replication, partitions } = map;
  const nodes = map.nodes.filter(({ id, weight }) => counted.has(id) && weight > 0);
  const cluster = clusterOf(map, nodes);
  if (cluster === undefined) return undefined;
  const allWeight = sumOf(nodes, ({ weight }) => weight);
  const shareOf = ({ weight }: MapNode) => (replication * weight) / allWeight;
  const highest = nodes.reduce((most, node) => Math.max(most, 1 / shareOf(node)), 1);
  const lowestWith = (round: (replicasPerPartition: number) => number) =>
    lowestThatFits(cluster, 1, highest, (imbalance, node) => round(imbalance * shareOf(node)));
  const forced = lowestWith((replicas) => replicas);
  if (forced < MIN_FORCED) return undefined;
  const { length } = partitions;
  return sizes === 'any' ? forced : lowestWith((replicas) => Math.floor(replicas * length + ROUNDING) / length);
}

/**
 * The lowest fill below which the map's owners can all stay, under the same rule.
 *
 * @param highest - A fill that some layout stays below.
 * @param replicasWithin - The replicas that a node holds without passing a fill.
 */
export function leastFill(map: ClusterMap, highest: number, replicasWithin: (fill: number, node: NodeId) => number) {
  const owners = new Set(map.partitions.flatMap(({ replicas }) => replicas));
  const nodes = map.nodes.filter(({ id }) => owners.has(id));
  const cluster = clusterOf(map, nodes);
  const { length } = map.partitions;
  return cluster && lowestThatFits(cluster, 0, highest, (fill, { id }) => replicasWithin(fill, id) / length);
}

/** Undefined unless all replicas are on these nodes. */
function clusterOf(map: ClusterMap, nodes: readonly MapNode[]): Domain | undefined {
  const { replication, partitions } = map;
  const ids = new Set(nodes.map(({ id }) => id));
  if (!partitions.every(({ replicas }) => replicas.length === replication && replicas.every((id) => ids.has(id))))
    return undefined;
  return { least: replication, most: replication, parts: domainsOf(nodes, limitsOfDomains(map, nodes)) };
}

/** @param roomAt - A node's room for replicas per partition, which grows with the value. */
function lowestThatFits(cluster: Domain, from: number, to: number, roomAt: (value: number, node: MapNode) => number) {
  let low = from;
  let high = to;
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2;
    if (roomIn(cluster, (node) => Math.min(1, roomAt(middle, node))) === undefined) low = middle;
    else high = middle;
  }
  return roundValue(low);
}

/** Puts the bound beside a measured imbalance. A lower value was measured on other data, such as that of full disks. */
export function withBestPossible(figure: FigureValue, bestPossible: number | undefined): FigureValue {
  const { value } = figure;
  if (bestPossible === undefined || value === null || bestPossible > value * (1 + RECORD_PRECISION)) return figure;
  return { ...figure, bestPossible: Math.min(bestPossible, value) };
}

/** The replicas per partition that a domain can take; undefined if it, or one within it, cannot take its least. */
function roomIn({ least, most, parts }: Domain, roomOn: (node: MapNode) => number): number | undefined {
  let room = 0;
  for (const part of parts) {
    const own = 'parts' in part ? roomIn(part, roomOn) : roomOn(part);
    if (own === undefined) return undefined;
    room += own;
  }
  return room < least - ROUNDING ? undefined : Math.min(most, room);
}

type Limits = ReadonlyMap<string, Omit<Domain, 'parts'>>;

function domainsOf(nodes: readonly MapNode[], limits: Limits, depth = 0): Domain['parts'] {
  const level = DOMAIN_LEVELS[depth];
  if (level === undefined) return nodes;
  return Array.from(
    Map.groupBy(nodes, (node) => domainNameOf(level, node)),
    ([name, own]) => ({ least: 0, most: Infinity, ...limits.get(name), parts: domainsOf(own, limits, depth + 1) }),
  );
}

/** The store's rule for each domain. A placement with its own rule may not keep it, so the map can widen the limits. */
function limitsOfDomains(map: ClusterMap, nodes: readonly MapNode[]): Limits {
  const entries = DOMAIN_LEVELS.flatMap((level) => {
    const domainOf = new Map(nodes.map((node) => [node.id, domainNameOf(level, node)]));
    const names = [...new Set(domainOf.values())];
    let { least, most } = ruleAt(level, names.length, map, nodes);
    for (const { replicas } of map.partitions) {
      const held = Map.groupBy(replicas, (id) => domainOf.get(id));
      for (const { length } of held.values()) most = Math.max(most, length);
      if (held.size < names.length) least = 0;
    }
    return names.map((name) => [name, { least, most }] as const);
  });
  return new Map(entries);
}

/**
 * The rule that binds every rebalancer. Copies stand in as many domains as they can. So do shards in zones, until a
 * node goes: its shards may move wherever the stripe still survives the loss of a domain.
 */
function ruleAt(level: DomainLevel, domains: number, map: ClusterMap, nodes: readonly MapNode[]) {
  const code = codeIn(map);
  const limit = domainLimitOf(code, nodes);
  const most = limit?.level === level ? limit.maxShards : map.replication;
  const spansAll = !code.striped || (level === 'zone' && nodes.length === map.nodes.length);
  if (!spansAll) return { least: 0, most };
  return domains >= map.replication ? { least: 0, most: 1 } : { least: 1, most };
}
