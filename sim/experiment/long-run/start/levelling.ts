import type { RandomStream } from '../../../host.ts';
import type { LongRunDisk } from './disks.ts';
import { packLargestFirst } from './packing.ts';
import { reassignReplicasToQuotas } from './reassign.ts';
import type { ReplicaSizes } from './replica-sizes.ts';
import { bytesAt, LayoutFill } from './room.ts';

/** Where not all disks get below a fill, the next try is for one that is this much higher. */
const FILL_STEP = 0.005;

/**
 * Moves replicas in `owners` off the disks above `nearFull`, as operators would. If the mean or a small failure domain
 * rules that out, the disks end as far down as they can.
 */
export function levelDisks(
  disks: readonly LongRunDisk[],
  owners: readonly LongRunDisk[][],
  sizes: ReplicaSizes,
  nearFull: number,
  random: RandomStream,
): void {
  const fills = () => new LayoutFill(disks, owners, sizes.all);
  for (let fill = Math.max(nearFull, fills().mean); fill < fills().fullest.fill; fill += FILL_STEP) {
    if (sizes.areEqual) {
      const quotas = disks.map((disk) => ({ disk, min: 0, max: Math.floor(bytesAt(fill, disk) / sizes.meanBytes) }));
      reassignReplicasToQuotas(owners, quotas, random);
    } else packLargestFirst(owners, sizes, new Map(disks.map((disk) => [disk, bytesAt(fill, disk)])));
  }
}
