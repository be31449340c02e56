import { sumSimple } from 'simple-statistics';
import { ambiguousStraws } from '../../../topology/ceph/osd-map/crush-tree.ts';
import type { Dumps } from '../../../topology/ceph/osd-map/dumps.ts';
import { isMerging } from '../../../topology/ceph/osd-map/osd-map.ts';
import { isStretched } from '../../../topology/ceph/pools.ts';
import { counting, type Warning } from '../result.ts';
import { type Cluster, inService } from './cluster.ts';
import { type Dumped, liveOf } from './dumped-pgs.ts';
import { isRecovering } from './moves.ts';

/** Metadata and copies under way explain a difference between pools and disks up to this share. */
const MAX_SIZE_MISMATCH = 0.1;

/** Plugins that rebuild a shard from less than k others. */
const LOCAL_CODES = ['lrc', 'shec', 'clay'];

/** Where the dumps contradict each other, or something that the answer assumes. */
export function dumpWarnings(dumps: Dumps, dumped: Dumped, changed: Cluster): readonly Warning[] {
  const { crushDump, osdDf, pgDump } = dumps;
  const { map, pgs, mappedOtherwise } = dumped;
  const isUnlisted = (osd: number) => map.osds.has(osd) && !osdDf.get(osd)?.capacityBytes;
  return [
    ...(isStretched(dumps.osdDump) ? [{ kind: 'stretched' } as const] : []),
    ...counting('mapped-otherwise', mappedOtherwise),
    ...counting('unsized', pgs.filter(({ id }) => pgDump && pgDump.get(id)?.bytes === undefined).length),
    ...counting('recovering', pgs.filter(isRecovering).length),
    ...counting('peering', pgs.filter(({ state }) => state.includes('peering')).length),
    ...counting('backfilling', pgs.filter(({ state }) => state.includes('backfilling')).length),
    ...counting('no-states', pgDump ? 0 : [...map.osds.values()].filter(({ isUp }) => !isUp).length),
    ...counting('straws', pgDump ? 0 : ambiguousStraws(crushDump).length),
    ...counting('down', [...changed.map.osds.values()].filter(({ isUp, reweight }) => !isUp && reweight > 0).length),
    ...counting('guessed-size', inService(changed).filter(({ id }) => isUnlisted(id)).length),
    ...sizeWarnings(dumps, dumped),
    ...poolWarnings(dumps, changed),
  ];
}

function sizeWarnings({ osdDf }: Dumps, { map, pgs }: Dumped): readonly Warning[] {
  const listed = (osds: readonly number[]) =>
    liveOf(osds, map)
      .flatMap((osd) => osdDf.get(osd) ?? [])
      .filter(({ capacityBytes }) => capacityBytes > 0);
  const poolBytes = sumSimple(pgs.map((pg) => listed(pg.before).length * pg.diskBytes));
  const diskBytes = sumSimple(listed([...map.osds.keys()]).map((use) => use.usedBytes - use.metadataBytes));
  return Math.abs(poolBytes - diskBytes) > MAX_SIZE_MISMATCH * diskBytes
    ? [{ kind: 'sizes-disagree', poolBytes, diskBytes }]
    : [];
}

function poolWarnings({ osdDump }: Dumps, { map }: Cluster): readonly Warning[] {
  return map.pools.flatMap((pool) => {
    const old = osdDump.pools.find((each) => each.pool === pool.id);
    if (old === undefined) return [];
    const found = [
      ['resizing', isMerging(pool)],
      ['splitting', pool.placedPgs > old.pg_placement_num],
      ['autoscaled', old.pg_autoscale_mode === 'on' && pool.target.pgs !== old.pg_num_target],
      ['local-code', LOCAL_CODES.includes(osdDump.erasure_code_profiles[old.erasure_code_profile]?.plugin ?? '')],
    ] as const;
    return found.filter(([, holds]) => holds).map(([kind]) => ({ kind, pool: pool.name }));
  });
}
