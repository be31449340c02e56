import { type CephCluster, inService, type OsdDisk } from './cluster.ts';
import { movesOf, type PgMove, staysUndersized } from './moves.ts';

/** How full each disk is as shards move, as a share of 1. */
export class Fills {
  /** Used bytes by OSD id. This is an array because sorting by it is the planner's inner loop. */
  readonly #usedBytes: number[] = [];
  readonly #inService: readonly OsdDisk[];
  readonly #disks: CephCluster['disks'];

  constructor({ disks, pgs }: CephCluster, moves: readonly PgMove[] = []) {
    this.#disks = disks;
    this.#inService = inService({ disks });
    // A move adds its whole shard, so what is copied already must not count twice.
    for (const { id, usedBytes, partialBytes } of disks.values()) this.#usedBytes[id] = usedBytes - partialBytes;
    // If a pool's size was lowered, its surplus copies are deleted, which frees space without any move.
    for (const pg of pgs.filter(({ before, pool }) => before.length > pool.size)) {
      if (staysUndersized(pg, disks)) continue;
      const needed = [...pg.osds, ...movesOf(pg, disks).map(({ from }) => from?.id)];
      for (const osd of pg.before) if (disks.has(osd) && !needed.includes(osd)) this.#add(osd, -pg.diskBytes);
    }
    for (const move of moves) this.apply(move);
  }

  of({ id, capacityBytes }: OsdDisk, moreBytes = 0): number {
    return capacityBytes === 0 ? 0 : Math.max(0, (this.#usedBytes[id] ?? 0) + moreBytes) / capacityBytes;
  }

  peak(disks = this.#inService): number {
    return disks.reduce((peak, disk) => Math.max(peak, this.of(disk)), 0);
  }

  apply({ pg, from, to }: Omit<PgMove, 'bytes'>): void {
    if (from && !(from.isUp && staysUndersized(pg, this.#disks))) this.#add(from.id, -pg.diskBytes);
    this.#add(to.id, pg.diskBytes);
  }

  #add(osd: number, bytes: number): void {
    this.#usedBytes[osd] = (this.#usedBytes[osd] ?? 0) + bytes;
  }
}
