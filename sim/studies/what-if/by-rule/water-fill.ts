import { lowestEnough } from '../../../base/bisection.ts';
import { sumOf } from '../../../base/collections.ts';
import type { Domain } from '../../../topology/domains.ts';

/** Fills a tree of failure domains like water: the level rises alike in all disks, until a disk or a domain is full. */

/** What a disk takes: a share by weight, but no less than it keeps, and no more than it has room for. */
interface Claim {
  readonly weight: number;
  /** A disk gives up some of this only if its domain is over its ceiling. */
  readonly keeps: number;
  readonly room: number;
}

export interface Bounds<Disk> {
  claimOf(disk: Disk): Claim;
  /** The most that a zone, rack or host may hold. */
  ceilingOf(domain: Domain<Disk>): number;
}

export type DiskShares<Disk> = ReadonlyMap<Disk, number>;

/** Shares within this of a whole number count as whole. */
export const EPSILON = 1e-6;

/** The most that fits into a domain. */
export function roomIn<Disk>(domain: Domain<Disk>, bounds: Bounds<Disk>): number {
  if (domain.disk !== undefined) return bounds.claimOf(domain.disk).room;
  return Math.min(
    bounds.ceilingOf(domain),
    sumOf(domain.children, (child) => roomIn(child, bounds)),
  );
}

/** Divides an amount, which must fit, among the disks. */
export function waterFill<Disk>(tree: Domain<Disk>, amount: number, bounds: Bounds<Disk>): DiskShares<Disk> {
  const shares = new Map<Disk, number>();
  const topLevel = amount / tree.disks.reduce((least, disk) => Math.min(least, bounds.claimOf(disk).weight), Infinity);
  const fill = ({ disk, children }: Domain<Disk>, share: number) => {
    if (disk !== undefined) return void shares.set(disk, share);
    const gauges = children.map((child) => ({ child, amountAt: gaugeOf(child, bounds) }));
    const level = lowestEnough(-1, topLevel, (tried) => sumOf(gauges, ({ amountAt }) => amountAt(tried)) >= share);
    for (const { child, amountAt } of gauges) fill(child, amountAt(level));
  };
  fill(tree, amount);
  return shares;
}

/** What a domain holds at each level. From level 0 down to -1, its disks give up what they would keep. */
function gaugeOf<Disk>(domain: Domain<Disk>, bounds: Bounds<Disk>): (level: number) => number {
  if (domain.disk !== undefined) {
    const { weight, keeps, room } = bounds.claimOf(domain.disk);
    const kept = Math.min(keeps, room);
    return (level) => (level < 0 ? kept * (1 + level) : Math.min(room, Math.max(kept, level * weight)));
  }
  const ceiling = bounds.ceilingOf(domain);
  const gauges = domain.children.map((child) => gaugeOf(child, bounds));
  return (level) =>
    Math.min(
      ceiling,
      sumOf(gauges, (amountAt) => amountAt(level)),
    );
}

/**
 * Rounds shares to whole numbers that add up to `total`, so that every domain's sum is rounded up or down too.
 *
 * @param heldBy - What a disk holds now. Rounding favours that, since a store moves nothing for less than one replica.
 */
export function wholeShares<Disk>(
  tree: Domain<Disk>,
  total: number,
  shares: DiskShares<Disk>,
  heldBy: (disk: Disk) => number,
): DiskShares<Disk> {
  const counts = new Map<Disk, number>();
  const deal = ({ disk, children }: Domain<Disk>, count: number) => {
    if (disk !== undefined) return void counts.set(disk, count);
    const parts = children.map((child) => {
      const share = sumOf(child.disks, (each) => shares.get(each) ?? 0);
      const whole = Math.floor(share + EPSILON);
      const rest = share - whole;
      return { child, whole, rest, holdsMore: rest > EPSILON && sumOf(child.disks, heldBy) > whole };
    });
    const spare = count - sumOf(parts, ({ whole }) => whole);
    parts.sort((a, b) => Number(b.holdsMore) - Number(a.holdsMore) || b.rest - a.rest);
    for (const [rank, { child, whole }] of parts.entries()) deal(child, whole + (rank < spare ? 1 : 0));
  };
  deal(tree, total);
  return counts;
}
