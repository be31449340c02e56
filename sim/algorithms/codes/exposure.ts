import type { ClusterMap } from '../cluster-map.ts';
import { type Code, codeIn } from './code.ts';
import { DOMAIN_LEVELS, type DomainLevel, domainLimitOf, domainSizes, type Place } from './domain-limit.ts';

/** The narrowest failure domain whose loss takes more than m shards of a stripe. */
export interface Exposure {
  readonly code: Code;
  readonly level: DomainLevel;
}

/** What no placement on these nodes can avoid; undefined for copies, and if a zone may be lost. */
export function exposureOn(code: Code, nodes: readonly Place[]): Exposure | undefined {
  const limit = domainLimitOf(code, nodes);
  const level = limit === undefined ? 'host' : DOMAIN_LEVELS[DOMAIN_LEVELS.indexOf(limit.level) - 1];
  return code.striped && level !== undefined ? { code, level } : undefined;
}

/** What the owners of a map are exposed to. */
export function exposureIn(map: ClusterMap): Exposure | undefined {
  const code = codeIn(map);
  const level = code.striped ? DOMAIN_LEVELS.findLast((each) => crowdedPartitions(map, each).length > 0) : undefined;
  return level === undefined ? undefined : { code, level };
}

/** The partitions with more than m shards in one domain of this level. */
export function crowdedPartitions(map: ClusterMap, level: DomainLevel): number[] {
  const { parityShards } = codeIn(map);
  const nodes = new Map(map.nodes.map((node) => [node.id, node]));
  return map.partitions.flatMap(({ replicas }, partition) => {
    const owners = replicas.flatMap((id) => nodes.get(id) ?? []);
    return domainSizes(level, owners).some((shards) => shards > parityShards) ? [partition] : [];
  });
}

/** Converts an exposure to the facts of its notice. */
export function exposureFacts({ code: { name, width, parityShards }, level }: Exposure) {
  return { code: name, width, parityShards, level };
}
