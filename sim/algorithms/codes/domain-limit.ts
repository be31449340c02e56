import type { Code } from './code.ts';

/** Failure domains, the widest first. */
export const DOMAIN_LEVELS = ['zone', 'rack', 'host'] as const;
export type DomainLevel = (typeof DOMAIN_LEVELS)[number];

/** Where a node stands. A rack's name counts within its zone, a host's within its rack. */
export type Place = Readonly<Record<DomainLevel, string>>;

/** A stripe survives the loss of a failure domain that holds no more than its m parity shards. */
export interface DomainLimit {
  readonly level: DomainLevel;
  readonly maxShards: number;
}

/**
 * The limit on the widest level at which these nodes can keep it; the narrower levels then keep it too. Undefined if
 * even the hosts are too few, and for copies, which only have to be in distinct zones.
 */
export function domainLimitOf(
  { striped, parityShards, width }: Code,
  nodes: readonly Place[],
): DomainLimit | undefined {
  if (!striped) return undefined;
  const level = DOMAIN_LEVELS.find(
    (each) => domainSizes(each, nodes).reduce((room, size) => room + Math.min(size, parityShards), 0) >= width,
  );
  return level === undefined ? undefined : { level, maxShards: parityShards };
}

/** How many of the nodes each domain of a level has. */
export function domainSizes(level: DomainLevel, nodes: readonly Place[]): number[] {
  const sizes = new Map<string, number>();
  for (const node of nodes) {
    const domain = domainNameOf(level, node);
    sizes.set(domain, (sizes.get(domain) ?? 0) + 1);
  }
  return [...sizes.values()];
}

export function domainNameOf(level: DomainLevel, { zone, rack, host }: Place): string {
  return [zone, rack, host].slice(0, DOMAIN_LEVELS.indexOf(level) + 1).join('\n');
}

export function shareDomain(level: DomainLevel, a: Place, b: Place): boolean {
  return a.zone === b.zone && (level === 'zone' || (a.rack === b.rack && (level === 'rack' || a.host === b.host)));
}

/** Whether a shard that is new, or comes `from` another domain, would take the domain of `to` beyond the limit. */
export function exceedsLimit(
  limit: DomainLimit | undefined,
  owners: readonly (Place | undefined)[],
  to: Place | undefined,
  from?: Place,
): boolean {
  if (limit === undefined || to === undefined) return false;
  const isThere = (node: Place | undefined) => node !== undefined && shareDomain(limit.level, node, to);
  return !isThere(from) && owners.filter(isThere).length >= limit.maxShards;
}
