import type { Health } from '../result.ts';
import type { CephCluster, OsdDisk, Pg } from './cluster.ts';

export interface PgMove {
  readonly pg: Pg;
  /** The source disk; undefined if the shard had no disk. If the disk is down, the shard is rebuilt from the others. */
  readonly from: OsdDisk | undefined;
  readonly to: OsdDisk;
  readonly bytes: number;
}

/**
 * Whether the OSD already has this shard. Any replica will do, but an erasure-coded shard must be at the same position.
 */
export function alreadyHoldsShard({ pool, before }: Pg, position: number, osd: number): boolean {
  return pool.isErasureCoded ? before[position] === osd : before.includes(osd);
}

export function upDisks(osds: readonly number[], disks: CephCluster['disks']): readonly OsdDisk[] {
  return osds.flatMap((osd) => disks.get(osd) ?? []).filter(({ isUp }) => isUp);
}

function liveShards({ before }: Pg, disks: CephCluster['disks']): number {
  return before.reduce((count, osd) => count + (disks.get(osd)?.isUp ? 1 : 0), 0);
}

/** Whether some OSDs of the PG lack objects, which they fetch by log-based recovery rather than by backfill. */
export function isRecovering({ state }: Pg): boolean {
  return /recover(ing|y_)|unfound/.test(state);
}

export function isTooFull({ state }: Pg): boolean {
  return state.includes('backfill_toofull');
}

export function isLost(pg: Pg, disks: CephCluster['disks']): boolean {
  return liveShards(pg, disks) < pg.pool.dataShards;
}

/**
 * Whether a PG ends with too few live OSDs. It then never becomes clean, so Ceph keeps its old shards beside the new
 * ones.
 */
export function staysUndersized({ osds, pool }: Pg, disks: CephCluster['disks']): boolean {
  return osds.length < pool.size || osds.some((osd) => !disks.get(osd)?.isUp);
}

/** The moves that take a PG to its new OSDs. A shard for which no new OSD was found stays where it is. */
export function movesOf(pg: Pg, disks: CephCluster['disks']): readonly PgMove[] {
  const { pool, rule, before, osds } = pg;
  if (osds.every((osd, position) => osd === before[position]) || isLost(pg, disks)) return [];
  let current = before;
  // Any departing replica could count as the source. One that keeps the CRUSH rule is preferred, so that moves can be
  // made one by one.
  const copyReplacedBy = (osd: number, position: number) => {
    const leaving = [...current.slice(position), ...current.slice(0, position)].filter((old) => !osds.includes(old));
    const source = leaving.find((old) => rule.keepsSpread(current, old, osd)) ?? leaving[0];
    current = current.map((old) => (old === source ? osd : old));
    return source;
  };
  return osds.flatMap((osd, position) => {
    const to = disks.get(osd);
    if (!to?.isUp || alreadyHoldsShard(pg, position, osd)) return [];
    const source = pool.isErasureCoded ? before[position] : copyReplacedBy(osd, position);
    return { pg, from: source === undefined ? undefined : disks.get(source), to, bytes: pg.shardBytes };
  });
}

export function allMoves({ pgs, disks }: CephCluster): readonly PgMove[] {
  return pgs.flatMap((pg) => movesOf(pg, disks));
}

export function healthOf({ pgs, disks }: CephCluster): Health {
  const alive = pgs.filter((pg) => !isLost(pg, disks));
  return {
    degraded: alive.filter(
      (pg) => liveShards(pg, disks) < pg.pool.size || (isRecovering(pg) && pg.state.includes('degraded')),
    ).length,
    inactive: alive.filter((pg) => liveShards(pg, disks) < pg.pool.minSize).length,
    lost: pgs.length - alive.length,
    unplaced: alive.filter(({ osds, pool }) => osds.filter((osd) => disks.has(osd)).length < pool.size).length,
  };
}
