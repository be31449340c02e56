import { inService, type OsdDisk, type Pg } from '../pgs/cluster.ts';
import type { LoadedCluster } from '../pgs/load.ts';
import { isLost, staysUndersized } from '../pgs/moves.ts';
import { findPool } from '../pgs/targets.ts';
import { findNamed, type WhatIfQuestion } from '../question.ts';

/** The PGs and disks that a balancing plan may touch, and the goal at which it stops. */
export interface Scope {
  readonly goal: number | undefined;
  readonly pgs: readonly Pg[];
  readonly disks: readonly OsdDisk[];
  /** The most bytes that the plan may move, on top of what moves without the plan. */
  readonly maxBytes: number;
}

/** Applies `--pool`, `--class` and `--max-bytes` to a plan. @throws UserError */
export function scopeOf({ cluster, dumped }: LoadedCluster, question: WhatIfQuestion): Scope {
  const { balance, maxBytes = Infinity } = question;
  const pools = question.pool?.map((name) => findPool('--pool', name, cluster.map)) ?? cluster.map.pools;
  const blocks = [
    ...new Set(cluster.pgs.filter(({ pool }) => pools.includes(pool)).flatMap(({ rule }) => rule.blocks)),
  ];
  const used = inService(cluster).filter(({ id }) => blocks.some(({ osds }) => osds.has(id)));
  const only = question.class && findNamed('--class', question.class, used, (disk) => disk.deviceClass).deviceClass;
  const placed = new Map(dumped.map.pools.map(({ id, placedPgs }) => [id, placedPgs]));
  // The monitor drops the upmap entry of a PG that a pending split will remap, and moving an undersized PG frees no
  // space.
  const isMovable = (pg: Pg) => pg.seed < (placed.get(pg.pool.id) ?? 0) && !staysUndersized(pg, cluster.disks);
  return {
    goal: balance === true ? undefined : balance,
    pgs: cluster.pgs.filter(
      (pg) => pools.includes(pg.pool) && isMovable(pg) && !cluster.map.upmaps.has(pg.id) && !isLost(pg, cluster.disks),
    ),
    disks: used.filter(({ deviceClass }) => !only || deviceClass === only),
    maxBytes,
  };
}
