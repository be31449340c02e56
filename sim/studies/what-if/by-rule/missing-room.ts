import { sumOf } from '../../../base/collections.ts';
import type { Domain } from '../../../topology/domains.ts';
import type { DiskFill } from '../result.ts';
import { EPSILON, roomIn } from './water-fill.ts';

interface Data {
  /** The store's bytes, all shards counted. */
  readonly bytes: number;
  /** Whether the store's own rule has put the data where it is, so that a domain may hold as much as it has. */
  readonly isByRule: boolean;
}

/**
 * The bytes that exceed the limit wherever the shards lie, as long as no failure domain has more than its part.
 *
 * @param roomShare - The share of each disk's room that the data may use.
 */
export function missingRoom(tree: Domain<DiskFill>, { bytes, isByRule }: Data, roomShare = 1): number {
  const oneOfEach = bytes / tree.evenCopies;
  const bytesUpTo = (percent: number, { capacityBytes, otherPercent = 0 }: DiskFill) =>
    Math.max(0, (capacityBytes * (percent - otherPercent)) / 100);
  const heldOn = (some: readonly DiskFill[]) => (isByRule ? sumOf(some, (disk) => bytesUpTo(disk.percent, disk)) : 0);
  const roomWith = (roomOn: (disk: DiskFill) => number) =>
    roomIn(tree, {
      claimOf: (disk) => ({ weight: 1, keeps: 0, room: Math.min(Math.max(oneOfEach, heldOn([disk])), roomOn(disk)) }),
      ceilingOf: (domain) => Math.max(Math.ceil(domain.evenCopies - EPSILON) * oneOfEach, heldOn(domain.disks)),
    });
  // Shards that would have no place even on boundless disks are short of domains, not of room.
  return Math.round(roomWith(() => Infinity) - roomWith((disk) => roomShare * bytesUpTo(disk.limitPercent, disk)));
}
