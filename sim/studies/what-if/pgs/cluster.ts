import { median } from 'simple-statistics';
import { InputError } from '../../../input/input-error.ts';
import type { Dumps } from '../../../topology/ceph/osd-map/dumps.ts';
import { type Location, locationsIn, type OsdMap, osdName } from '../../../topology/ceph/osd-map/osd-map.ts';
import { hashShare, type MappedPg, mapPgs, pgId, stableMod } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import type { DiskFill } from '../result.ts';

export interface OsdDisk extends Omit<DiskFill, 'percent' | 'percentBefore' | 'limitPercent'> {
  readonly id: number;
  readonly deviceClass: string;
  /** The bytes used before the change. */
  readonly usedBytes: number;
  /** The part of `usedBytes` that unfinished backfills have copied. */
  readonly partialBytes: number;
  /** Whether the disk can still be read after the change. */
  readonly isUp: boolean;
}

/** A PG whose data is on the OSDs in `before`, and has to move to those in `osds`. */
export interface Pg extends MappedPg {
  /** Ceph's acting set at the time of the dumps. */
  readonly before: readonly number[];
  /** The PG's state in `ceph pg dump`; empty if that dump is missing. */
  readonly state: string;
  /** The bytes that a backfill sends for one shard. */
  readonly shardBytes: number;
  /** The bytes that one shard takes on a disk, after compression and padding. */
  readonly diskBytes: number;
}

/** A cluster whose map has changed and whose data has not moved yet. */
export interface CephCluster {
  readonly map: OsdMap;
  readonly disks: ReadonlyMap<number, OsdDisk>;
  readonly pgs: readonly Pg[];
  /** Ceph's backfill-full ratio, or the user's `--limit`. */
  readonly limit: number;
}

export function inService({ disks }: Pick<CephCluster, 'disks'>): OsdDisk[] {
  return [...disks.values()].filter(({ isIn }) => isIn);
}

/**
 * Maps the PGs under the changed OSD map. A PG created by a split starts on its parent's OSDs. New pools are empty, and
 * left out.
 */
export function remappedPgs(pgs: readonly Pg[], before: OsdMap, after: OsdMap): readonly Pg[] {
  for (const old of before.pools)
    if (
      !after.pools.some(({ id, pgs, dataShards }) => id === old.id && pgs >= old.pgs && dataShards === old.dataShards)
    )
      throw new InputError(
        `removes the pool ${old.name}, merges its PGs or changes its code; accepted: the same pools, with no fewer PGs`,
      );
  const byId = new Map(pgs.map((pg) => [pg.id, pg]));
  return mapPgs(after).flatMap((pg) => {
    const pool = before.pools.find(({ id }) => id === pg.pool.id);
    const old = pool && byId.get(pgId(pool, stableMod(pg.seed, pool.pgs)));
    if (old === undefined) return [];
    const part = (bytes: number) => Math.round(bytes * (hashShare(pg) / hashShare(old)));
    return { ...old, ...pg, shardBytes: part(old.shardBytes), diskBytes: part(old.diskBytes) };
  });
}

/**
 * Builds the cluster's disks, with their sizes, used bytes and state after the change.
 *
 * @param newCapacityOf - The size of a disk that `usage` lacks. If it gives none, the size follows from the CRUSH
 * weight.
 */
export function disksOf(
  {
    map: before,
    pgs,
    partialBytes,
  }: Pick<CephCluster, 'map' | 'pgs'> & { readonly partialBytes: ReadonlyMap<number, number> },
  after: OsdMap,
  usage: Dumps['osdDf'],
  newCapacityOf: (osd: number) => number | undefined,
): CephCluster['disks'] {
  const old = locationsIn(before.crush);
  const now = locationsIn(after.crush);
  const bytesPerWeight = medianBytesPerWeight(before, usage);
  const classes = new Map([...before.crush.devices, ...after.crush.devices].map((each) => [each.id, each.class]));
  const hasOneRoot = new Set(Array.from(now.values(), ({ path }) => path[0])).size === 1;
  const held = new Map<number, number>();
  for (const pg of pgs) for (const osd of pg.before) held.set(osd, (held.get(osd) ?? 0) + pg.diskBytes);
  // An OSD that was taken out of CRUSH serves its shards until they have moved.
  const holders = [...before.osds.keys()]
    .filter((id) => held.has(id))
    .map((id): [number, Location] => [id, { weight: 0, path: [] }]);
  const disks = Array.from(new Map([...holders, ...old, ...now]), ([id, { weight, path }]): OsdDisk => {
    const { isUp = false, reweight = 0 } = after.osds.get(id) ?? {};
    const deviceClass = classes.get(id) ?? '';
    return {
      id,
      name: osdName(id),
      host: (path.find(({ type_name }) => type_name === 'host') ?? path.at(-1))?.name ?? '',
      deviceClass,
      group: hasOneRoot ? deviceClass : `${path[0]?.name ?? ''} ${deviceClass}`.trim(),
      capacityBytes:
        usage.get(id)?.capacityBytes ||
        newCapacityOf(id) ||
        Math.round((weight || (old.get(id)?.weight ?? 0)) * bytesPerWeight),
      // `ceph osd df` shows zeros for an OSD that is out or down, whatever it holds.
      usedBytes: (usage.get(id)?.capacityBytes ? usage.get(id)?.usedBytes : held.get(id)) ?? 0,
      partialBytes: (usage.get(id)?.capacityBytes && partialBytes.get(id)) || 0,
      isUp,
      isIn: isUp && reweight > 0 && weight > 0 && now.has(id),
    };
  });
  return new Map(disks.sort((a, b) => a.id - b.id).map((disk) => [disk.id, disk]));
}

/** The bytes of disk capacity that one unit of CRUSH weight stands for in this cluster. */
function medianBytesPerWeight(map: OsdMap, usage: Dumps['osdDf']): number {
  const bytesPerWeight = [...locationsIn(map.crush)].flatMap(([id, { weight }]) => {
    const { isUp, reweight } = map.osds.get(id) ?? {};
    if (!isUp || !reweight || weight === 0) return [];
    const bytes = usage.get(id)?.capacityBytes;
    if (bytes) return bytes / weight;
    throw new InputError(`lacks the size of ${osdName(id)} in \`ceph osd df\`; accepted: all OSDs that are up and in`);
  });
  if (bytesPerWeight.length === 0) throw new InputError('has no OSD that is up and in; accepted: a running cluster');
  return median(bytesPerWeight);
}
