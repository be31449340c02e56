import type { RandomStream } from '../../../host.ts';
import { keepsFailureDomainSpread, type LongRunDisk } from './disks.ts';

/** The number of replicas that a disk should start with. */
export interface ReplicaQuota {
  readonly disk: LongRunDisk;
  readonly min: number;
  readonly max: number;
}

interface Holder extends ReplicaQuota {
  /** The owner lists of the partitions that this disk holds. */
  readonly held: LongRunDisk[][];
}

/**
 * Moves replicas in `owners` until each disk is within its quota, as far as failure domains allow. Moves that help both
 * disks come first, so that few are needed.
 */
export function reassignReplicasToQuotas(
  owners: readonly LongRunDisk[][],
  quotas: readonly ReplicaQuota[],
  random: RandomStream,
): void {
  const byDisk = new Map(quotas.map((quota): [LongRunDisk, Holder] => [quota.disk, { ...quota, held: [] }]));
  for (const disks of owners) for (const disk of disks) byDisk.get(disk)?.held.push(disks);
  const holders = [...byDisk.values()];
  const exchange = (giveDownTo: 'min' | 'max', takeUpTo: 'min' | 'max') => {
    for (const giver of holders) {
      let takers = holders;
      while (giver.held.length > giver[giveDownTo]) {
        takers = takers.filter((taker) => taker.held.length < taker[takeUpTo]);
        const taker = chooseReceiver(takers, giver, random);
        if (taker === undefined) break;
        if (!handOver(giver, taker, random)) takers = takers.filter((other) => other !== taker);
      }
    }
  };
  exchange('max', 'min');
  exchange('max', 'max');
  exchange('min', 'min');
}

/**
 * Picks the disk that receives a replica, preferring the giver's host and then its zone. A replica that stays there
 * does not conflict with the placement's later choices.
 */
function chooseReceiver(takers: readonly Holder[], giver: Holder, random: RandomStream): Holder | undefined {
  const within = (domain: 'host' | 'zone') => takers.filter(({ disk }) => disk[domain] === giver.disk[domain]);
  const nearest = [within('host'), within('zone'), takers].find((list) => list.length > 0);
  return nearest?.[random.below(nearest.length)];
}

function handOver({ held, disk: from }: Holder, taker: Holder, random: RandomStream): boolean {
  const first = random.below(held.length);
  for (let step = 0; step < held.length; step++) {
    const at = (first + step) % held.length;
    const owners = held[at];
    if (owners === undefined || !keepsFailureDomainSpread(owners, from, taker.disk)) continue;
    owners[owners.indexOf(from)] = taker.disk;
    taker.held.push(...held.splice(at, 1));
    return true;
  }
  return false;
}
