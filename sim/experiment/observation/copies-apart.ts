import { findAlgorithm, parseOptions } from '../../algorithms/algorithm.ts';
import type { ClusterMap, MapNode } from '../../algorithms/cluster-map.ts';
import { codeIn } from '../../algorithms/codes/code.ts';
import { DOMAIN_LEVELS, type DomainLevel, domainNameOf, domainSizes } from '../../algorithms/codes/domain-limit.ts';
import { placements } from '../../algorithms/placements/registry.ts';
import { sumOf } from '../../base/collections.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import type { UnfinishedMoves } from '../../record/schema.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';

/** A domain that joins has room for this multiple of its fair share. */
const MAX_OVER_SHARE = 1.25;

interface Ending {
  readonly placement: ClusterSpec['placement'];
  readonly first: ClusterMap;
  readonly last: ClusterMap;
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
export function copiesTogetherNotices({ placement, first, last, workLeft, roomOf = () => Infinity }: Ending): Notice[] {
  if (setsOwnDomains(placement)) return [];
  // Moves that are still to come may part copies, so only the placement's first layout can be judged then.
  const map = workLeft === undefined || workLeft.cause === 'planner' || workLeft.isAtRest ? last : first;
  const members = map.nodes.filter(takesData);
  const weightOf = (nodes: readonly MapNode[]) => sumOf(nodes, ({ weight }) => weight);
  const { striped, parityShards, width } = codeIn(map);
  const allowed = striped ? parityShards : 1;
  const places = new Map(map.nodes.map((node) => [node.id, node]));
  const owners = map.partitions.map(({ replicas }) => replicas.flatMap((id) => places.get(id) ?? []));
  const findAt = (level: DomainLevel): Notice[] => {
    const domainOf = (node: MapNode) => domainNameOf(level, node);
    const known = new Set(first.nodes.map(domainOf));
    const room = sumOf([...Map.groupBy(members, domainOf)], ([name, nodes]) => {
      // The first node of a new rack cannot be asked to take a copy of everything.
      const share = known.has(name) ? 1 : (MAX_OVER_SHARE * weightOf(nodes)) / weightOf(members);
      return Math.min(Math.min(allowed, nodes.length, share * width) * owners.length, sumOf(nodes, roomOf));
    });
    const possible = Math.min(width, Math.floor(room / owners.length));
    // A stripe that cannot survive the loss of a domain anyway gains nothing here. Copies gain from each domain.
    if (striped && possible < width) return [];
    const together = owners
      .filter((nodes) => nodes.length === width)
      .map((nodes) => domainSizes(level, nodes))
      .filter((sizes) => sumOf(sizes, (size) => Math.min(size, allowed)) < possible);
    const most = together.reduce((found, sizes) => Math.max(found, ...sizes), 0);
    const facts = { level, partitions: together.length, most, isFatal: most > parityShards };
    return together.length === 0 ? [] : [notice('copies-together', 'detail', facts)];
  };
  return DOMAIN_LEVELS.flatMap(findAt).slice(-1);
}

function takesData({ membership, liveness, gray, fullness, weight }: MapNode): boolean {
  return ['active', 'joining'].includes(membership) && liveness === 'up' && !gray && fullness === 'ok' && weight > 0;
}
