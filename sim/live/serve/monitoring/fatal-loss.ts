import type { ClusterMap } from '../../../algorithms/cluster-map.ts';
import { codeIn } from '../../../algorithms/codes/code.ts';
import {
  DOMAIN_LEVELS,
  type DomainLevel,
  domainSizes,
  type Place,
  shareDomain,
} from '../../../algorithms/codes/domain-limit.ts';
import { printable } from './access-log.ts';

/** The narrowest failure domains whose loss would destroy data, by the owners in the map. */
export interface FatalLoss {
  readonly level: DomainLevel;
  /** The loss of any one of these is enough. A rack is named with its zone. */
  readonly domains: readonly string[];
  readonly partitions: number;
  /** Whether the nodes of the cluster file, drained and failed ones included, could survive it. */
  readonly isAvoidable: boolean;
}

/** Null if any zone may be lost, and for a single copy, which promises nothing. */
export function fatalLossIn(map: ClusterMap, configured: readonly Place[]): FatalLoss | null {
  const { dataShards, parityShards, width } = codeIn(map);
  if (parityShards === 0) return null;
  const nodes = new Map(map.nodes.map((node) => [node.id, node]));
  const owners = map.partitions.map(({ replicas }) => replicas.flatMap((id) => nodes.get(id) ?? []));
  for (const level of DOMAIN_LEVELS.toReversed()) {
    // While the number of copies changes, a partition has more or fewer owners than the map's code.
    const crowded = owners
      .filter(({ length }) => length > dataShards)
      .map((all) => all.filter((one) => all.filter((other) => !shareDomain(level, one, other)).length < dataShards))
      .filter((some) => some.length > 0);
    if (crowded.length === 0) continue;
    const places = [...new Set(crowded.flat())];
    // Where a zone is one rack, as by default, the operator knows only the zone.
    const isWholeZone = (one: Place) => map.nodes.every(({ zone, rack }) => zone !== one.zone || rack === one.rack);
    if (level === 'rack' && places.every(isWholeZone)) continue;
    const names = places.map((place) => (level === 'rack' ? `${place.zone}/${place.rack}` : place[level]));
    const room = domainSizes(level, configured).reduce((sum, size) => sum + Math.min(size, parityShards), 0);
    return { level, domains: [...new Set(names)].sort(), partitions: crowded.length, isAvoidable: room >= width };
  }
  return null;
}

export function describeFatalLoss({ level, domains }: FatalLoss): string {
  return `data would not survive the loss of ${level} ${printable(domains.join(' or '))}`;
}
