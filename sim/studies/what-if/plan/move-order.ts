import { noItem } from '../../../algorithms/placements/crush/crush-map.ts';
import type { CephCluster, OsdDisk, Pg } from '../pgs/cluster.ts';
import { Fills } from '../pgs/fills.ts';
import { allMoves, movesOf, type PgMove } from '../pgs/moves.ts';

/** Tracks where each PG's shards are while its moves are made one by one. */
class MoveProgress {
  readonly #osds = new Map<Pg, readonly number[]>();

  keepsRule(move: PgMove): boolean {
    const { pg, from, to } = move;
    const { rule, raw } = pg;
    const osds = this.#currentOsds(pg);
    if (from && rule.keepsSpread(osds, from.id, to.id)) return true;
    if (osds.includes(to.id)) return false;
    if (osds.length < raw.length) return rule.isNoCloser(this.#osdsAfter(move), pg.osds);
    // An old upmap entry may have broken the CRUSH rule, and this move may restore it.
    return rule.spreadOf(this.#osdsAfter(move)) === rule.spreadOf(raw);
  }

  apply(move: PgMove): void {
    this.#osds.set(move.pg, this.#osdsAfter(move));
  }

  #currentOsds(pg: Pg): readonly number[] {
    return this.#osds.get(pg) ?? pg.before.filter((osd) => osd !== noItem);
  }

  #osdsAfter({ pg, from, to }: PgMove): readonly number[] {
    const osds = this.#currentOsds(pg);
    return from ? osds.with(osds.indexOf(from.id), to.id) : [...osds, to.id];
  }
}

/**
 * Whether a PG's moves can be made one at a time without breaking its CRUSH rule. Two shards that swap hosts cannot.
 */
export function canMoveSingly(pg: Pg, disks: CephCluster['disks']): boolean {
  const progress = new MoveProgress();
  const open = new Set(movesOf(pg, disks));
  for (;;) {
    const next = [...open].find((move) => progress.keepsRule(move));
    if (next === undefined) return open.size === 0;
    progress.apply(next);
    open.delete(next);
  }
}

/**
 * Orders the moves so that each keeps the CRUSH rule and finds room, and the fullest disk is relieved as early as
 * possible. If a PG's moves cannot be made one at a time, they stay together.
 */
export function orderedMoves(cluster: CephCluster): readonly PgMove[] {
  const moves = allMoves(cluster);
  const fills = new Fills(cluster);
  const final = new Fills(cluster, moves);
  const progress = new MoveProgress();
  const batches = [...Map.groupBy(moves, ({ pg }) => pg)].flatMap(([pg, own]) =>
    canMoveSingly(pg, cluster.disks) ? own.map((move) => [move]) : [own],
  );
  let queues = [...Map.groupBy(batches, ([first]) => first?.from)];
  const takeFirst = (isReady: (batch: readonly PgMove[]) => boolean) => {
    for (const [, queue] of queues) {
      const at = queue.findIndex(isReady);
      if (at >= 0) return queue.splice(at, 1)[0];
    }
    return undefined;
  };
  const takeBelow = (ceiling: number) =>
    takeFirst(
      (batch) =>
        batch.every(({ pg, to }) => fills.of(to, pg.diskBytes) <= Math.max(ceiling, final.of(to))) &&
        (batch.length > 1 || batch.every((move) => progress.keepsRule(move))),
    );
  const urgency = (source: OsdDisk | undefined) => (source?.isIn ? fills.of(source) : 0);
  const level = Math.min(final.peak(), cluster.limit);
  const ordered: PgMove[] = [];
  for (;;) {
    queues = queues.filter(([, queue]) => queue.length > 0).sort(([a], [b]) => urgency(b) - urgency(a));
    // If disks wait for each other to make room, one of them must temporarily exceed its final fill.
    const batch = takeBelow(level) ?? takeBelow(cluster.limit) ?? takeBelow(Infinity) ?? takeFirst(() => true);
    if (batch === undefined) return ordered;
    for (const move of batch) {
      fills.apply(move);
      progress.apply(move);
      ordered.push(move);
    }
  }
}
