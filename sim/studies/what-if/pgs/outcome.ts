import { type DiskFill, fitOf, totalsOf } from '../result.ts';
import type { CephCluster } from './cluster.ts';
import { Fills } from './fills.ts';
import { allMoves, healthOf } from './moves.ts';
import { bytesMissing } from './room.ts';

/** The cluster's fills and health once all shards have moved. */
export function outcomeOf(cluster: CephCluster, moves = allMoves(cluster)) {
  const fills = new Fills(cluster, moves);
  const health = healthOf(cluster);
  const disks = Array.from(cluster.disks.values(), (disk): DiskFill => {
    const { name, host, group, capacityBytes, usedBytes, isIn } = disk;
    const percentBefore = capacityBytes === 0 ? 0 : 100 * (usedBytes / capacityBytes);
    return {
      name,
      host,
      group,
      capacityBytes,
      isIn,
      percentBefore,
      percent: 100 * fills.of(disk),
      limitPercent: 100 * cluster.limit,
    };
  });
  const fit = fitOf(disks, health, () => bytesMissing(cluster, fills));
  return { ...totalsOf(moves), ...fit, health, disks };
}
