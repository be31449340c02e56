import { sumSimple } from 'simple-statistics';
import { InputError } from '../../../input/input-error.ts';
import { ambiguousStraws } from '../../../topology/ceph/osd-map/crush-tree.ts';
import type { Dumps } from '../../../topology/ceph/osd-map/dumps.ts';
import { type OsdMap, osdMapOf } from '../../../topology/ceph/osd-map/osd-map.ts';
import { hashShare, type MappedPg, mapPgs } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import type { Pg } from './cluster.ts';
import { alreadyHoldsShard } from './moves.ts';

/** The cluster at the time of the dumps: where each PG lies, where it is bound for, and how large it is. */
export function dumpedPgs(dumps: Dumps) {
  const { map, mapped } = bestMapping(dumps);
  const otherwise = new Set(mapped.filter((pg) => !isMappedTo(pg, dumps.pgDump?.get(pg.id)?.up ?? pg.osds, map)));
  const temporary = new Map(dumps.osdDump.pg_temp.map(({ pgid, osds }) => [pgid, osds]));
  const actingOf = (pg: MappedPg) => {
    const { state = '', acting } = dumps.pgDump?.get(pg.id) ?? {};
    // A down or incomplete PG may list a full acting set of disks that never got its data.
    if (/\b(down|incomplete)\b/.test(state)) return [];
    // A stale PG has no live OSD to report a newer location, so its dumped acting set is still current.
    const isCurrent = !otherwise.has(pg) || state.includes('stale');
    const osds = (isCurrent ? acting : undefined) ?? temporary.get(pg.id) ?? pg.osds;
    return isMappedTo(pg, osds, map) ? pg.osds : osds;
  };
  const pgs = [...Map.groupBy(mapped, ({ pool }) => pool)].flatMap(([pool, own]): Pg[] => {
    const { stored, allocated } = dumps.df.get(pool.id) ?? {};
    if (stored === undefined)
      throw new InputError(`lacks the pool ${pool.name} in \`ceph df\`; accepted: dumps of one cluster and time`);
    const sized = own.map((pg) => {
      const { state = '', bytes = stored * hashShare(pg) } = dumps.pgDump?.get(pg.id) ?? {};
      return { ...pg, state, before: actingOf(pg), shardBytes: Math.round(bytes / pool.dataShards) };
    });
    const held = sumSimple(sized.map(({ before, shardBytes }) => upOsds(before, map).length * shardBytes));
    const factor = allocated && held ? allocated / held : 1;
    return sized.map((pg) => ({ ...pg, diskBytes: Math.round(factor * pg.shardBytes) }));
  });
  const stale = new Set(Array.from(otherwise, ({ id }) => id));
  const current = pgs.filter(({ id }) => !stale.has(id));
  return { map, pgs, mappedOtherwise: otherwise.size, partialBytes: partlyCopiedBytes(current, map, dumps) };
}

/**
 * The bytes that unfinished backfills have put on each OSD. They are among its used bytes, and either become part of a
 * whole shard or are deleted. The targets of one PG get its objects together.
 */
function partlyCopiedBytes(pgs: readonly Pg[], map: OsdMap, { pgDump }: Dumps): ReadonlyMap<number, number> {
  const bytes = new Map<number, number>();
  for (const pg of pgs.filter(({ state }) => state.includes('backfill'))) {
    const targets = upOsds(
      pg.osds.filter((osd, position) => !alreadyHoldsShard(pg, position, osd)),
      map,
    );
    const shardsLeft = pgDump?.get(pg.id)?.shardsLeft || targets.length;
    const copied = Math.max(0, 1 - shardsLeft / targets.length);
    for (const osd of targets) bytes.set(osd, (bytes.get(osd) ?? 0) + Math.round(copied * pg.diskBytes));
  }
  return bytes;
}

export type Dumped = ReturnType<typeof dumpedPgs>;

export function upOsds(osds: readonly number[], map: OsdMap): readonly number[] {
  return osds.filter((osd) => map.osds.get(osd)?.isUp);
}

/**
 * Whether a PG maps to the listed OSDs. OSDs that are down are ignored, as in Ceph's lists, and so is the order of
 * replicas.
 */
function isMappedTo({ pool, osds }: MappedPg, listed: readonly number[], map: OsdMap): boolean {
  const keyOf = (some: readonly number[]) =>
    upOsds(some, map)
      .map((osd) => (pool.isErasureCoded ? `${osd}:${some.indexOf(osd)}` : osd))
      .sort()
      .join();
  return listed === osds || keyOf(listed) === keyOf(osds);
}

/**
 * Finds the mapping that agrees best with `ceph pg dump`, the only evidence of which straw buckets still use old straw
 * values.
 */
function bestMapping(dumps: Dumps) {
  const mappingBy = (map: OsdMap) => {
    const mapped = mapPgs(map);
    const misses = mapped.flatMap(({ id, osds }) => {
      const listed = upOsds(dumps.pgDump?.get(id)?.up ?? osds, map);
      return upOsds(osds, map).filter((osd, position) => osd !== listed[position]);
    });
    return { map, mapped, misses: misses.length };
  };
  let best = mappingBy(osdMapOf(dumps));
  for (const bucket of ambiguousStraws(dumps.crushDump)) {
    if (best.misses === 0) break;
    const tried = mappingBy({ ...best.map, oldStraws: new Set([...best.map.oldStraws, bucket]) });
    if (tried.misses < best.misses) best = tried;
  }
  return best;
}
