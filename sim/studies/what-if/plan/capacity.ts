import { sumSimple } from 'simple-statistics';
import { hashShare } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import type { CephCluster } from '../pgs/cluster.ts';
import type { Fills } from '../pgs/fills.ts';
import type { PoolCapacity } from '../result.ts';

type Share = readonly [osd: number, share: number];

/** How much more each pool can store before a disk reaches the full ratio, if no other pool grows. Keyed by pool id. */
export function capacitiesOf({ pgs, disks }: CephCluster, fills: Fills, fullRatio: number): Map<number, PoolCapacity> {
  const untilFull = (shares: readonly Share[]) => {
    const limits = [...Map.groupBy(shares, ([osd]) => disks.get(osd))].flatMap(([disk, own]) =>
      disk?.isIn ? ((fullRatio - fills.of(disk)) * disk.capacityBytes) / sumSimple(own.map(([, share]) => share)) : [],
    );
    return limits.length === 0 ? 0 : Math.max(0, Math.round(Math.min(...limits)));
  };
  return new Map(
    Array.from(
      Map.groupBy(pgs, ({ pool }) => pool),
      ([{ id, size, dataShards }, own]) => {
        const byPgs = own.flatMap((pg) => pg.osds.map((osd): Share => [osd, hashShare(pg) / dataShards]));
        const byWeights = (own[0]?.rule.blocks ?? []).flatMap(({ osds }) => {
          const total = sumSimple(Array.from(osds.values(), ({ weight }) => weight));
          return Array.from(osds, ([osd, { weight }]): Share => [osd, (weight / total) * (size / dataShards)]);
        });
        return [id, { usableBytes: untilFull(byPgs), maxAvailBytes: untilFull(byWeights) }];
      },
    ),
  );
}
