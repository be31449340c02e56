import { itemAt } from '../../../base/collections.ts';
import { keepsFailureDomainSpread, type LongRunDisk } from './disks.ts';
import type { ReplicaSizes } from './replica-sizes.ts';

/** Replicas below this share of a typical one stay where they are: they would take requests along, and free nothing. */
const NEGLIGIBLE_SHARE = 0.01;

interface Bin {
  readonly disk: LongRunDisk;
  /** The bytes that it can still take, with all its replicas counted. */
  room: number;
  /** The same, with only the replicas counted that are at least as large as the one in hand. */
  roomAmongLarger: number;
}

/**
 * Moves replicas of unequal size in `owners` until no disk has more than its bytes, as far as sizes and failure domains
 * allow. The largest go first, so that they find a disk before small ones have taken its room.
 *
 * @param limits - The bytes of replicas that each disk should hold at most.
 */
export function packLargestFirst(
  owners: readonly LongRunDisk[][],
  sizes: ReplicaSizes,
  limits: ReadonlyMap<LongRunDisk, number>,
): void {
  // Whole bytes keep the sums exact, so that no rounding can pass a replica to and fro.
  const bins = Array.from(limits, ([disk, bytes]): Bin => ({ disk, room: Math.floor(bytes), roomAmongLarger: bytes }));
  const byDisk = new Map(bins.map((bin) => [bin.disk, bin]));
  const binsOf = (disks: readonly LongRunDisk[]) => disks.flatMap((disk) => byDisk.get(disk) ?? []);
  const partitions = owners.map((disks, partition) => ({ disks, bytes: itemAt(sizes.all, partition) }));
  for (const { disks, bytes } of partitions) for (const bin of binsOf(disks)) bin.room -= bytes;
  const movable = partitions
    .filter(({ bytes }) => bytes >= NEGLIGIBLE_SHARE * sizes.typicalBytes)
    .sort((a, b) => b.bytes - a.bytes);

  /** Puts a replica on the best disk that keeps the copies apart, which may be its own. */
  const place = (own: Bin, { disks, bytes }: (typeof movable)[number], gain: (bin: Bin, best: Bin) => number) => {
    own.room += bytes;
    let best = own;
    for (const bin of bins) if (gain(bin, best) > 0 && keepsFailureDomainSpread(disks, own.disk, bin.disk)) best = bin;
    disks[disks.indexOf(own.disk)] = best.disk;
    best.room -= bytes;
    return best;
  };
  const byRoom = (bin: Bin, best: Bin) => bin.room - best.room;

  for (const partition of movable) {
    const { disks, bytes } = partition;
    const fitOn = ({ roomAmongLarger }: Bin) => Math.min(roomAmongLarger, bytes);
    const byFit = (bin: Bin, best: Bin) => fitOn(bin) - fitOn(best) || byRoom(bin, best);
    for (const own of binsOf(disks)) (fitOn(own) < bytes ? place(own, partition, byFit) : own).roomAmongLarger -= bytes;
  }
  // Failure domains may have kept the last replicas off the disks with room. Each move here makes the rooms more even.
  for (let hasMoved = true; hasMoved;) {
    hasMoved = false;
    for (const partition of movable.toReversed())
      for (const own of binsOf(partition.disks))
        if (own.room < 0 && place(own, partition, byRoom) !== own) hasMoved = true;
  }
}
