import type { RandomStream } from '../../../host.ts';
import type { LongRunDisk } from './disks.ts';
import { packLargestFirst } from './packing.ts';
import { reassignReplicasToQuotas } from './reassign.ts';
import type { ReplicaSizes } from './replica-sizes.ts';
import { LayoutFill } from './room.ts';

/**
 * Moves replicas in `owners` until each disk has the bytes that its listing shows.
 *
 * @returns The disks that stay a replica or more from that.
 */
export function matchListedFills(
  disks: readonly LongRunDisk[],
  owners: readonly LongRunDisk[][],
  sizes: ReplicaSizes,
  random: RandomStream,
): LongRunDisk[] {
  // Sizes are whole bytes, so an exact multiple of the replica size may be slightly off without this rounding.
  const replicasIn = (bytes: number) => Number((bytes / sizes.typicalBytes).toFixed(3));
  if (sizes.areEqual) {
    const quotas = disks.map((disk) => {
      const replicas = replicasIn(disk.storedBytes);
      return { disk, min: Math.floor(replicas), max: Math.ceil(replicas) };
    });
    reassignReplicasToQuotas(owners, quotas, random);
  } else packLargestFirst(owners, sizes, new Map(disks.map((disk) => [disk, disk.storedBytes])));
  const layout = new LayoutFill(disks, owners, sizes.all);
  return disks.filter((disk) => Math.abs(replicasIn(layout.bytesOn(disk) - disk.storedBytes)) >= 1);
}
