import { median, sumSimple } from 'simple-statistics';
import { type Notice, notice } from '../../../notices/notice.ts';
import { ambiguousStraws } from '../../../topology/ceph/osd-map/crush-tree.ts';
import type { Dumps } from '../../../topology/ceph/osd-map/dumps.ts';
import { isMerging, osdName } from '../../../topology/ceph/osd-map/osd-map.ts';
import { isStretched } from '../../../topology/ceph/pools.ts';
import { countNotices } from '../result.ts';
import { type CephCluster, inService } from './cluster.ts';
import { type Dumped, upOsds } from './dumped-pgs.ts';
import { isRecovering } from './moves.ts';

/** Pool totals and disk totals may differ by up to this share, because of metadata and copies in progress. */
const MAX_SIZE_MISMATCH = 0.1;

/** A disk holds stray data if its usage beyond its shards exceeds its peers' by this share of its capacity. */
const MIN_STRAY_DATA_SHARE = 0.015;

/** Erasure code plugins that can rebuild a shard from fewer than k others. */
const LOCAL_CODES = ['lrc', 'shec', 'clay'];

/** Notices on where the dumps contradict each other, or contradict an assumption of the answer. */
export function dumpNotices(dumps: Dumps, dumped: Dumped, changed: CephCluster): readonly Notice[] {
  const { crushDump, osdDf, pgDump } = dumps;
  const { map, pgs, mappedOtherwise } = dumped;
  const isUnlisted = (osd: number) => map.osds.has(osd) && !osdDf.get(osd)?.capacityBytes;
  return [
    ...(isStretched(dumps.osdDump) ? [notice('stretch-mode', 'decisive', {})] : []),
    ...countNotices('mapped-otherwise', 'decisive', mappedOtherwise),
    ...countNotices(
      'unsized',
      'decisive',
      pgs.filter(({ id }) => pgDump && pgDump.get(id)?.bytes === undefined).length,
    ),
    ...countNotices('recovering', 'decisive', pgs.filter(isRecovering).length),
    ...countNotices('peering', 'decisive', pgs.filter(({ state }) => state.includes('peering')).length),
    ...countNotices('backfilling', 'detail', pgs.filter(({ state }) => state.includes('backfilling')).length),
    ...countNotices('no-states', 'decisive', pgDump ? 0 : [...map.osds.values()].filter(({ isUp }) => !isUp).length),
    ...countNotices('straws', 'decisive', pgDump ? 0 : ambiguousStraws(crushDump).length),
    ...countNotices(
      'down',
      'decisive',
      [...changed.map.osds.values()].filter(({ isUp, reweight }) => !isUp && reweight > 0).length,
    ),
    ...countNotices('guessed-size', 'decisive', inService(changed).filter(({ id }) => isUnlisted(id)).length),
    ...sizeNotices(dumps, dumped),
    ...oldCopyNotices(dumps, dumped),
    ...poolNotices(dumps, changed),
  ];
}

function sizeNotices({ osdDf }: Dumps, { map, pgs }: Dumped): readonly Notice[] {
  const listed = (osds: readonly number[]) =>
    upOsds(osds, map)
      .flatMap((osd) => osdDf.get(osd) ?? [])
      .filter(({ capacityBytes }) => capacityBytes > 0);
  const poolBytes = sumSimple(pgs.map((pg) => listed(pg.before).length * pg.diskBytes));
  const diskBytes = sumSimple(listed([...map.osds.keys()]).map((use) => use.usedBytes - use.metadataBytes));
  return Math.abs(poolBytes - diskBytes) > MAX_SIZE_MISMATCH * diskBytes
    ? [notice('sizes-disagree', 'decisive', { poolBytes, diskBytes })]
    : [];
}

/**
 * Detects old shards that Ceph keeps outside any acting set while PGs are undersized. Partly copied shards would look
 * the same.
 */
function oldCopyNotices({ osdDf }: Dumps, { map, pgs }: Dumped): readonly Notice[] {
  if (!pgs.some(({ state }) => state.includes('undersized'))) return [];
  const held = new Map<number, number>();
  for (const { before, osds, state, diskBytes } of pgs)
    for (const osd of new Set(state.includes('backfill') ? [...before, ...osds] : before))
      held.set(osd, (held.get(osd) ?? 0) + diskBytes);
  const beyond = upOsds([...osdDf.keys()], map).flatMap((osd) => {
    const { capacityBytes = 0, usedBytes = 0, metadataBytes = 0 } = osdDf.get(osd) ?? {};
    return capacityBytes > 0 ? { osd, share: (usedBytes - metadataBytes - (held.get(osd) ?? 0)) / capacityBytes } : [];
  });
  const usual = median(beyond.map(({ share }) => share));
  const odd = beyond.filter(({ share }) => share - usual > MIN_STRAY_DATA_SHARE).sort((a, b) => b.share - a.share);
  if (odd[0] === undefined) return [];
  const facts = { disks: odd.map(({ osd }) => osdName(osd)), percent: 100 * (odd[0].share - usual) };
  return [notice('old-copies', 'decisive', facts)];
}

function poolNotices({ osdDump }: Dumps, { map }: CephCluster): readonly Notice[] {
  return map.pools.flatMap((pool) => {
    const old = osdDump.pools.find((each) => each.pool === pool.id);
    if (old === undefined) return [];
    const found = [
      ['resizing', isMerging(pool)],
      ['splitting', pool.placedPgs > old.pg_placement_num],
      ['autoscaled', old.pg_autoscale_mode === 'on' && pool.target.pgs !== old.pg_num_target],
      ['local-code', LOCAL_CODES.includes(osdDump.erasure_code_profiles[old.erasure_code_profile]?.plugin ?? '')],
    ] as const;
    return found.filter(([, holds]) => holds).map(([kind]) => notice(kind, 'decisive', { pool: pool.name }));
  });
}
