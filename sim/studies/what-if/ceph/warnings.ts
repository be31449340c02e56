import { sumSimple } from 'simple-statistics';
import type { Dumps } from '../../../topology/ceph/osd-map/dumps.ts';
import type { Warning } from '../result.ts';
import type { SizedPg } from './cluster.ts';

/** Metadata and padding explain a difference between pools and disks up to this share. */
const MAX_SIZE_MISMATCH = 0.1;

/** Plugins that rebuild a shard from less than k others. */
const LOCAL_CODES = ['lrc', 'shec', 'clay'];

/**
 * Where the dumps contradict each other, or the assumption of a cluster at rest.
 *
 * @param changed - The OSD map of `--after`.
 */
export function dumpWarnings(
  { osdDump, osdDf, pgDump }: Dumps,
  pgs: readonly SizedPg[],
  changed = osdDump,
): readonly Warning[] {
  const up = new Set(osdDump.osds.filter((osd) => osd.up).map(({ osd }) => osd));
  const upOf = (osds: readonly number[]) => osds.filter((osd) => up.has(osd)).sort();
  const mappedOtherwise = pgs.filter(({ id, osds }) => upOf(pgDump?.get(id)?.up ?? osds).join() !== upOf(osds).join());
  const warnings: Warning[] = [];
  if (osdDump.pg_temp.length > 0) warnings.push({ kind: 'backfilling', count: osdDump.pg_temp.length });
  if (mappedOtherwise.length > 0) warnings.push({ kind: 'mapped-otherwise', count: mappedOtherwise.length });
  const unsized = pgs.filter(({ id }) => pgDump && !pgDump.has(id));
  if (unsized.length > 0) warnings.push({ kind: 'unsized', count: unsized.length });
  const poolBytes = sumSimple(pgs.map(({ osds, shardBytes }) => upOf(osds).length * shardBytes));
  const diskBytes = sumSimple(Array.from(up, (osd) => osdDf.get(osd)?.usedBytes ?? 0));
  if (Math.abs(poolBytes - diskBytes) > MAX_SIZE_MISMATCH * diskBytes)
    warnings.push({ kind: 'sizes-disagree', poolBytes, diskBytes });
  for (const { pool_name: pool, erasure_code_profile, ...counts } of changed.pools) {
    // Ceph splits PGs first. Their data moves afterwards, as `pgp_num` follows.
    const { pg_num, pg_num_target = pg_num, pg_placement_num, pg_placement_num_target = pg_placement_num } = counts;
    if (pg_num_target !== pg_num || pg_placement_num_target !== pg_placement_num)
      warnings.push({ kind: 'resizing', pool });
    if (LOCAL_CODES.includes(changed.erasure_code_profiles[erasure_code_profile]?.plugin ?? ''))
      warnings.push({ kind: 'local-code', pool });
  }
  return warnings;
}
