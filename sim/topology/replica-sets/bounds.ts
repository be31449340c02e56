import { sumOf } from '../../base/collections.ts';
import { domainsAt, type Placed } from '../domains.ts';
import type { Level } from '../systems.ts';
import { type ListedOwnership, racksOf, withData } from './holders.ts';

/** How many copies of one partition a store lets a failure domain hold. */
export interface CopyBounds {
  /** Undefined at a level that the store ignores. @param mean - The copies that the domain holds on average. */
  of(level: Level, mean: number): { readonly least: number; readonly most: number } | undefined;
  /** Whether two of the copies always share a rack. */
  readonly hasPair?: boolean;
}

const ROUNDING = 1e-9;

/** Swift's ring builder gives each region, zone and host its planned number of copies, rounded up or down. */
export const PLANNED_COPIES: CopyBounds = {
  of: (_, mean) => ({ least: Math.floor(mean + ROUNDING), most: Math.ceil(mean - ROUNDING) }),
};

/**
 * Elasticsearch's allocation awareness, like a CRUSH rule, lets a domain have its even number of copies, rounded up.
 */
export function awareness({ holders, width }: ListedOwnership, levels: readonly Level[]): CopyBounds {
  const bounds = levels.map((_, depth) => {
    const { length } = domainsAt(withData(holders), levels.slice(0, depth + 1));
    return upTo(Math.ceil(width / length), length, width);
  });
  return { of: (level) => bounds[levels.indexOf(level)] };
}

/**
 * HDFS puts a block's second copy into another rack than the first, the third beside the second, and any further one
 * anywhere (`BlockPlacementPolicyDefault`). The shards of a code are spread evenly over the racks.
 */
export function rackAwareness({ holders, width, isStriped }: ListedOwnership): CopyBounds {
  const nodes = withData(holders);
  const racks = racksOf(nodes);
  const inRack = upTo(mostInRack(nodes, width, isStriped), racks.length, width);
  const withNeighbours = racks.filter(({ length }) => length > 1).flat();
  // Where most nodes have a rack to themselves, the third copy finds no place beside another.
  const canPair = width * sumOf(withNeighbours, ({ held }) => held) >= 2 * sumOf(nodes, ({ held }) => held);
  return { of: (level) => (level === 'rack' ? inRack : undefined), hasPair: width > 2 && !isStriped && canPair };
}

/** The most copies or shards of a block that HDFS puts into one rack: `getMaxNodesPerRack`, if the racks allow it. */
export function mostInRack(nodes: readonly Placed[], width: number, isStriped: boolean): number {
  const racks = racksOf(nodes);
  let most = isStriped ? 1 : Math.min(width - 1, Math.floor((width - 1) / racks.length) + 2);
  while (most < width && sumOf(racks, ({ length }) => Math.min(most, length)) < width) most++;
  return most;
}

/** A domain has at least the copies for which the others have no room. */
function upTo(most: number, domains: number, width: number) {
  return { least: Math.max(0, width - most * (domains - 1)), most };
}
