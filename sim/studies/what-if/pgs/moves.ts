import type { Health } from '../result.ts';
import type { Cluster, Disk, Pg } from './cluster.ts';

export interface Move {
  readonly pg: Pg;
  /** Undefined if the shard had no place. If this disk is down, the shard is rebuilt from the others. */
  readonly from: Disk | undefined;
  readonly to: Disk;
  readonly bytes: number;
}

/** A copy moves if its OSD is new to the PG; a shard of an erasure code if the OSD at its position differs. */
export function alreadyHoldsShard({ pool, before }: Pg, position: number, osd: number): boolean {
  return pool.isErasureCoded ? before[position] === osd : before.includes(osd);
}

export function upDisks(osds: readonly number[], disks: Cluster['disks']): readonly Disk[] {
  return osds.flatMap((osd) => disks.get(osd) ?? []).filter(({ isUp }) => isUp);
}

function liveShards({ before }: Pg, disks: Cluster['disks']): number {
  return before.reduce((count, osd) => count + (disks.get(osd)?.isUp ? 1 : 0), 0);
}

/** Some of its acting disks lack objects, which they fetch by the log and not by a backfill. */
export function isRecovering({ state }: Pg): boolean {
  return /recover(ing|y_)|unfound/.test(state);
}

export function isTooFull({ state }: Pg): boolean {
  return state.includes('backfill_toofull');
}

export function isLost(pg: Pg, disks: Cluster['disks']): boolean {
  return liveShards(pg, disks) < pg.pool.dataShards;
}

/** Such a PG never gets clean, so Ceph keeps its old shards beside the new ones. */
export function staysUndersized({ osds, pool }: Pg, disks: Cluster['disks']): boolean {
  return osds.length < pool.size || osds.some((osd) => !disks.get(osd)?.isUp);
}

/** A shard without a new place stays where it is. */
export function movesOf(pg: Pg, disks: Cluster['disks']): readonly Move[] {
  const { pool, rule, before, osds } = pg;
  if (osds.every((osd, position) => osd === before[position]) || isLost(pg, disks)) return [];
  let current = before;
  // Any leaving copy could stand for the source; one that keeps the rule lets the moves be made one by one.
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

export function allMoves({ pgs, disks }: Cluster): readonly Move[] {
  return pgs.flatMap((pg) => movesOf(pg, disks));
}

export function healthOf({ pgs, disks }: Cluster): Health {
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
