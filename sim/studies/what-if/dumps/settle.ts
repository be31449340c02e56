import { withEntriesOf } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import type { HostLoss, SettledCluster } from '../growth.ts';
import { type CephCluster, inService } from '../pgs/cluster.ts';
import { Fills } from '../pgs/fills.ts';
import { allMoves, healthOf, isLost } from '../pgs/moves.ts';
import { outcomeOf } from '../pgs/outcome.ts';
import { bytesMissing } from '../pgs/room.ts';
import { withoutDisks } from './each-loss.ts';

/** Lets all moves finish, and then finds the host whose loss fits worst when Ceph remaps its PGs. */
export function settleCeph(cluster: CephCluster, onProgress: (share: number) => void): SettledCluster {
  const fills = new Fills(cluster, allMoves(cluster));
  const arrived: CephCluster = {
    ...cluster,
    map: withEntriesOf(cluster.map, cluster.pgs),
    pgs: cluster.pgs.filter((pg) => !isLost(pg, cluster.disks)).map((pg) => ({ ...pg, before: pg.osds })),
    disks: new Map(
      Array.from(cluster.disks, ([id, disk]) => [
        id,
        { ...disk, usedBytes: fills.of(disk) * disk.capacityBytes, partialBytes: 0 },
      ]),
    ),
  };
  const { unplaced } = healthOf(arrived);
  const hosts = [...Map.groupBy(inService(arrived), ({ host }) => host)];
  const losses = hosts.map(([host, disks], i): HostLoss => {
    onProgress(i / hosts.length);
    const left = withoutDisks(arrived, new Set(disks.map(({ id }) => id)));
    const health = healthOf(left);
    const isUnplaced = health.unplaced > unplaced;
    return {
      host,
      isUnplaced,
      factor: health.lost === 0 && !isUnplaced ? cluster.limit / new Fills(left, allMoves(left)).peak() : 0,
    };
  });
  const [worst] = losses.sort((a, b) => a.factor - b.factor);
  const failing = losses.filter(({ factor, isUnplaced }) => (worst?.isUnplaced ? isUnplaced : factor <= 1)).length;
  const share = { failing, hosts: hosts.length };
  return {
    disks: outcomeOf(cluster).disks,
    hostLoss: worst && hosts.length > 1 ? { ...worst, share } : undefined,
    bytesMissingIn: (roomShare) => bytesMissing({ ...cluster, limit: roomShare * cluster.limit }, fills),
  };
}
