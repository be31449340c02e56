import { codeOf } from '../../../algorithms/codes/code.ts';
import { UserError } from '../../../base/errors.ts';
import { MAX_PARTITIONS } from '../../../store/metadata/config.ts';
import { nextPowerOfTwo, stableMod } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import type { LatencyScene } from '../latency.ts';
import type { CephCluster, Pg } from '../pgs/cluster.ts';
import type { PgMove } from '../pgs/moves.ts';
import type { Rates } from '../question.ts';
import { totalsOf } from '../result.ts';
import { nodeId } from '../store-trial.ts';
import { playBackfill } from './backfill.ts';

/**
 * The scene for measuring latency: the pool that moves most data, with the backfills that start at once. Undefined if
 * nothing moves.
 */
export function latencySceneOf(
  { disks, pgs }: CephCluster,
  moves: readonly PgMove[],
  rates: Rates,
): LatencyScene | undefined {
  const byPool = [...Map.groupBy(moves, ({ pg }) => pg.pool)];
  const [[pool, own] = []] = byPool.sort(([, a], [, b]) => totalsOf(b).bytesToMove - totalsOf(a).bytesToMove);
  if (pool === undefined || own === undefined) return undefined;
  const alive = pgs.filter((pg) => pg.pool === pool && pg.before.length > 0 && pg.before.length <= pool.size);
  if (!alive.some(({ before }) => before.length === pool.size))
    throw new UserError(`no PG of ${pool.name} has ${pool.size} shards yet; accepted: no --rate or --trace here`);
  const rows = Array.from(
    { length: Math.min(MAX_PARTITIONS, nextPowerOfTwo(alive.length)) },
    (_, partition) => alive[stableMod(partition, alive.length)],
  );
  // evenkeel's store cannot represent a missing shard, so it is put on a made-up disk that is down, with a negative id.
  const holdersOf = ({ before }: Pg) => {
    let hole = 0;
    return Array.from({ length: pool.size }, (_, position) => disks.get(before[position] ?? -1)?.id ?? --hole);
  };
  const inPool = new Set(alive.flatMap((pg) => [...holdersOf(pg), ...pg.osds]));
  const gone = [...inPool].filter((id) => id < 0).map((id) => ({ id, host: `gone${id}`, isUp: false }));
  const used = [...disks.values(), ...gone].filter(({ id }) => inPool.has(id));
  const positions = new Map(used.map(({ id }, position) => [id, position]));
  const idOf = (osd: number) => nodeId(positions.get(osd) ?? 0);
  const owners = rows.map((pg) => (pg ? holdersOf(pg).map(idOf) : []));
  const transfers = (playBackfill(own, disks, rates)?.first ?? []).flatMap((backfill) => {
    // The store moves one shard of a partition at a time, and only to a disk that has none.
    const move = backfill.moves.find(({ pg, to }) => rows.includes(pg) && !pg.before.includes(to.id));
    if (move === undefined) return [];
    const { bytesPerS } = backfill;
    return { partition: rows.indexOf(move.pg), from: idOf(move.from?.id ?? -1), to: idOf(move.to.id), bytesPerS };
  });
  return {
    pool: pool.name,
    code: codeOf(pool.dataShards, pool.size - pool.dataShards).name,
    hosts: used.map(({ host }) => host),
    before: { owners, down: gone.map(({ id }) => idOf(id)), transfers: [] },
    during: { owners, down: used.filter(({ isUp }) => !isUp).map(({ id }) => idOf(id)), transfers },
  };
}
