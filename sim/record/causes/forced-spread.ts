import { sumSimple } from 'simple-statistics';
import type { ClusterMap, MapNode } from '../../algorithms/cluster-map.ts';
import { DOMAIN_LEVELS, type DomainLevel } from '../../algorithms/codes/domain-limit.ts';
import { itemAt } from '../../base/collections.ts';
import { roundValue } from '../round.ts';
import type { DomainForcedSkew } from '../schema.ts';

/**
 * Counts the replicas that failure domains force away from where the weights would put them; undefined if there are
 * none. Keeping a partition's replicas apart gives each top-level domain a minimum and a maximum share of all replicas.
 * The count is capped by what the map shows, because a placement with its own rule may not keep replicas apart.
 */
export function findDomainForcedSkew({ nodes, partitions, replication }: ClusterMap): DomainForcedSkew | undefined {
  const members = nodes.filter(({ membership }) => membership === 'active' || membership === 'joining');
  const level = DOMAIN_LEVELS.find((each) => Map.groupBy(members, (node) => node[each]).size > 1);
  if (level === undefined || replication === 1) return undefined;
  const domains = domainShares(level, members, partitions);
  const least = domains.map(({ size }) =>
    Math.min(size, level === 'zone' ? Math.floor(replication / domains.length) : Number(domains.length <= replication)),
  );
  let lacking = 0;
  let surplus = 0;
  for (const [i, { weightShare }] of domains.entries()) {
    const own = itemAt(least, i);
    const most = domains.length >= replication ? 1 : replication - sumSimple(least) + own;
    lacking += Math.max(0, own / replication - weightShare);
    surplus += Math.max(0, weightShare - most / replication);
  }
  const seen = sumSimple(domains.map(({ weightShare, replicaShare }) => Math.max(0, replicaShare - weightShare)));
  const replicas = Math.round(Math.min(seen, Math.max(lacking, surplus)) * replication * partitions.length);
  const [fullest] = domains.sort((a, b) => b.replicaShare / b.weightShare - a.replicaShare / a.weightShare);
  if (replicas === 0 || fullest === undefined) return undefined;
  const { domain, weightShare, replicaShare } = fullest;
  return { level, replicas, domain, weightShare: roundValue(weightShare), replicaShare: roundValue(replicaShare) };
}

function domainShares(level: DomainLevel, members: readonly MapNode[], partitions: ClusterMap['partitions']) {
  const held = new Map<string, number>();
  for (const { replicas } of partitions) for (const id of replicas) held.set(id, (held.get(id) ?? 0) + 1);
  const weightOf = (some: readonly MapNode[]) => sumSimple(some.map(({ weight }) => weight));
  const allWeight = weightOf(members);
  const allReplicas = sumSimple([...held.values()]);
  return Array.from(
    Map.groupBy(members, (node) => node[level]),
    ([domain, some]) => ({
      domain,
      size: some.length,
      weightShare: weightOf(some) / allWeight,
      replicaShare: sumSimple(some.map(({ id }) => held.get(id) ?? 0)) / allReplicas,
    }),
  );
}
