import { naming, noticeIf } from '../../input/notices.ts';
import { notice } from '../../notices/notice.ts';
import type { ListedPool, Listing } from '../device.ts';
import type { Dumps } from './osd-map/dumps.ts';
import { locationsIn, osdMapOf, osdName } from './osd-map/osd-map.ts';
import { mapPgs } from './osd-map/pg-mapping.ts';

export const RULES_UNUSED: Partial<Listing> = { notices: [notice('crush-rules-unused', 'detail', {})] };

/** Whether the cluster is in stretch mode, or has a pool that is stretched without that mode. */
export function isStretched({ stretch_mode, pools }: Dumps['osdDump']): boolean {
  return stretch_mode?.stretch_mode_enabled || pools.some((pool) => pool.peering_crush_bucket_count);
}

/**
 * Reads the pools, the fill limit and notices from Ceph's maps. Without `df`, a pool's size is estimated by its number
 * of shards.
 */
export function storageOf(dumps: Pick<Dumps, 'osdDump' | 'crushDump'> & Partial<Dumps>): Partial<Listing> {
  const { osdDump, crushDump, df, pgDump = [] } = dumps;
  const pgsByPool = Map.groupBy(pgDump, ([pgid]) => Number.parseInt(pgid, 10));
  const hasData = [...(df?.values() ?? [])].some(({ stored }) => stored > 0);
  const map = osdMapOf(dumps);
  const pools = map.pools.map((pool): ListedPool => {
    const { id, name, size, minSize, dataShards, pgs, rule } = pool;
    const steps = crushDump.rules.find(({ rule_id }) => rule_id === rule)?.steps ?? [];
    const tops = crushDump.buckets.filter((bucket) => steps.some(({ item }) => item === bucket.id));
    return {
      name,
      code: dataShards > 1 ? `${dataShards}+${size - dataShards}` : String(size),
      minSize,
      share: size * (hasData ? (df?.get(id)?.stored ?? 0) / dataShards : pgs),
      disks: new Set(Array.from(locationsIn(crushDump, tops).keys(), osdName)),
      spreadsOver: [
        ...(tops.length > 1 ? tops.map(({ type_name }) => type_name).filter((type) => type !== 'root') : []),
        ...steps.flatMap(({ type }) => type ?? []),
      ],
      pgSizes: (pgsByPool.get(id) ?? []).map(([name, { bytes = 0 }]) => ({ name, bytes: (bytes * size) / dataShards })),
      placements: () => mapPgs({ ...map, pools: [pool] }).map(({ osds }) => osds.map(osdName)),
    };
  });
  const flags = osdDump.flags.split(',').filter((flag) => /^no(?:out|backfill|rebalance|recover)$/.test(flag));
  return {
    pools,
    limitFill: osdDump.backfillfull_ratio,
    notices: [
      ...noticeIf(isStretched(osdDump), 'stretch-mode', {}),
      ...noticeIf(osdDump.pg_temp.length > 0, 'backfill-left-out', {}),
      ...naming('flags-ignored', flags, {}),
    ],
  };
}
