import { findAlgorithm, parseOptions } from '../../algorithms/algorithm.ts';
import type { ClusterMap, MapNode } from '../../algorithms/cluster-map.ts';
import { codeIn } from '../../algorithms/codes/code.ts';
import { DOMAIN_LEVELS, type DomainLevel, domainNameOf, domainSizes } from '../../algorithms/codes/domain-limit.ts';
import { placements } from '../../algorithms/placements/registry.ts';
import { groupBy, sumOf } from '../../collections.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import type { UnfinishedMoves } from '../../record/schema.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';

interface Ending {
  readonly placement: ClusterSpec['placement'];
  readonly map: ClusterMap;
  readonly workLeft: UnfinishedMoves | undefined;
  /** How many replicas a node can hold. */
  readonly roomOf?: (node: MapNode) => number;
}

/** Whether the user chose other failure domains than zones, racks and hosts. */
export function setsOwnDomains({ name, options }: ClusterSpec['placement']): boolean {
  const placement = findAlgorithm('placement', placements, name);
  return placement.setsDomains?.(parseOptions('placement', placement, options)) === true;
}

/**
 * A notice if copies end together in a failure domain, although the cluster has room to keep them apart. It names the
 * narrowest such domain. Under an erasure code, a domain may hold as many shards as the code may lose.
 */
export function copiesTogetherNotices({ placement, map, workLeft, roomOf = () => Infinity }: Ending): Notice[] {
  // Moves that are still to come may part them.
  if (setsOwnDomains(placement) || (workLeft !== undefined && workLeft.cause !== 'planner')) return [];
  const { striped, parityShards, width } = codeIn(map);
  const allowed = striped ? parityShards : 1;
  const places = new Map(map.nodes.map((node) => [node.id, node]));
  const owners = map.partitions.map(({ replicas }) => replicas.flatMap((id) => places.get(id) ?? []));
  const findAt = (level: DomainLevel): Notice[] => {
    const domains = [...groupBy(map.nodes.filter(takesData), (node) => domainNameOf(level, node)).values()];
    const room = sumOf(domains, (nodes) =>
      Math.min(Math.min(allowed, nodes.length) * owners.length, sumOf(nodes, roomOf)),
    );
    const possible = Math.min(width, Math.floor(room / owners.length));
    // A stripe that cannot survive the loss of a domain anyway gains nothing here. Copies gain from each domain.
    if (striped && possible < width) return [];
    const together = owners
      .filter((nodes) => nodes.length === width)
      .map((nodes) => domainSizes(level, nodes))
      .filter((sizes) => sumOf(sizes, (size) => Math.min(size, allowed)) < possible);
    const most = together.reduce((found, sizes) => Math.max(found, ...sizes), 0);
    const facts = { level, partitions: together.length, most, isFatal: most > parityShards };
    return together.length === 0 ? [] : [notice('copies-together', 'decisive', facts)];
  };
  return DOMAIN_LEVELS.flatMap(findAt).slice(-1);
}

function takesData({ membership, liveness, gray, fullness, weight }: MapNode): boolean {
  return ['active', 'joining'].includes(membership) && liveness === 'up' && !gray && fullness === 'ok' && weight > 0;
}
