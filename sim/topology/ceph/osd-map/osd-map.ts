import { InputError } from '../../../input/input-error.ts';
import type { Dumps } from './dumps.ts';

/** A weight of 1 in Ceph's fixed point. */
export const FULL_WEIGHT = 0x10000;

export const MAX_PGS = 524_288;
const ERASURE_CODED = 3;
const HASHPSPOOL = 1;

type DumpedPool = Dumps['osdDump']['pools'][number];
export type Crush = Dumps['crushDump'];
export type OsdMapBucket = Crush['buckets'][number];

export interface Pool {
  readonly id: number;
  readonly name: string;
  /** The number of shards of each PG. The copies of a replicated pool count as shards. */
  readonly size: number;
  /** With fewer shards a PG stops serving clients. */
  readonly minSize: number;
  /** k of an erasure code; 1 for copies. */
  readonly dataShards: number;
  readonly isErasureCoded: boolean;
  readonly rule: number;
  readonly pgs: number;
  /** Ceph's `pgp_num`. PGs beyond this number are placed on the same OSDs as their parent PGs. */
  readonly placedPgs: number;
  /** The values towards which Ceph's manager gradually changes `pgs` and `placedPgs`. */
  readonly target: { readonly pgs: number; readonly placedPgs: number };
  readonly hashesPoolId: boolean;
}

export interface UpmapPair {
  readonly from: number;
  readonly to: number;
}

/** The parts of Ceph's cluster state that decide which OSDs hold a placement group (PG). */
export interface OsdMap {
  readonly crush: Crush;
  /**
   * The straw buckets that have not changed since `straw_calc_version` was 0. No dump records which buckets these are.
   */
  readonly oldStraws: ReadonlySet<number>;
  readonly pools: readonly Pool[];
  /** A reweight of 0 marks an OSD out. */
  readonly osds: ReadonlyMap<number, { readonly reweight: number; readonly isUp: boolean }>;
  /** `pg_upmap`: all OSDs of a PG. */
  readonly upmaps: ReadonlyMap<string, readonly number[]>;
  /** `pg_upmap_items`: replacements of single OSDs. */
  readonly upmapItems: ReadonlyMap<string, readonly UpmapPair[]>;
}

/** Builds the OSD map from Ceph's dumps. @throws InputError if its placement cannot be reproduced exactly */
export function osdMapOf({ osdDump, crushDump }: Pick<Dumps, 'osdDump' | 'crushDump'>): OsdMap {
  const pgs = osdDump.pools.reduce((sum, pool) => sum + Math.max(pool.pg_num, pool.pg_num_target ?? 0), 0);
  if (pgs > MAX_PGS) throw new InputError(`has ${pgs} PGs; accepted: at most ${MAX_PGS}`);
  requireTree(crushDump);
  return {
    crush: crushDump,
    oldStraws: new Set(),
    pools: osdDump.pools.map((pool) => poolOf(pool, osdDump)),
    osds: new Map(osdDump.osds.map(({ osd, up, weight }) => [osd, { reweight: fixedWeight(weight), isUp: up === 1 }])),
    upmaps: new Map(osdDump.pg_upmap.map(({ pgid, osds }) => [pgid, osds])),
    upmapItems: new Map(osdDump.pg_upmap_items.map(({ pgid, mappings }) => [pgid, mappings])),
  };
}

function poolOf(pool: DumpedPool, osdDump: Dumps['osdDump']): Pool {
  const isErasureCoded = pool.type === ERASURE_CODED;
  return {
    id: pool.pool,
    name: pool.pool_name,
    size: pool.size,
    minSize: pool.min_size,
    dataShards: isErasureCoded ? dataShardsOf(pool, osdDump) : 1,
    isErasureCoded,
    rule: pool.crush_rule,
    pgs: pool.pg_num,
    placedPgs: pool.pg_placement_num,
    target: {
      pgs: pool.pg_num_target || pool.pg_num,
      placedPgs: pool.pg_placement_num_target || pool.pg_placement_num,
    },
    hashesPoolId: (pool.flags & HASHPSPOOL) !== 0,
  };
}

function dataShardsOf(pool: DumpedPool, { erasure_code_profiles }: Dumps['osdDump']): number {
  const { k, m, plugin } = erasure_code_profiles[pool.erasure_code_profile] ?? {};
  const profile = `the erasure code profile '${pool.erasure_code_profile}' of the pool ${pool.pool_name}`;
  if (!k) throw new InputError(`has no k for ${profile}; accepted: profiles with k and m`);
  // A profile can be overwritten while a pool uses it. LRC adds local shards to k and m.
  if (m !== undefined && plugin !== 'lrc' && k + m !== pool.size)
    throw new InputError(
      `has ${k}+${m} in ${profile}, whose size is ${pool.size}; accepted: the k and m that the pool was made with`,
    );
  return k;
}

/** Checks that the CRUSH buckets form a valid tree, since users may edit maps by hand. */
function requireTree({ buckets, choose_args }: Crush): void {
  const byId = new Map(buckets.map((bucket) => [bucket.id, bucket]));
  if (byId.size < buckets.length) throw new InputError('has two buckets with one id; accepted: distinct ids');
  const visit = (bucket: OsdMapBucket, above: readonly OsdMapBucket[]) => {
    if (above.includes(bucket)) throw new InputError(`has the bucket ${bucket.name} within itself; accepted: a tree`);
    for (const { id } of bucket.items) {
      const child = byId.get(id);
      if (child) visit(child, [...above, bucket]);
      else if (id < 0) throw new InputError(`lacks the bucket ${id}, which ${bucket.name} contains`);
    }
  };
  for (const bucket of buckets) visit(bucket, []);
  for (const { bucket_id, weight_set, ids } of Object.values(choose_args).flat()) {
    const bucket = byId.get(bucket_id);
    if (
      bucket &&
      [...weight_set, ...(ids.length > 0 ? [ids] : [])].some(({ length }) => length !== bucket.items.length)
    )
      throw new InputError(
        `has choose_args that do not match the bucket ${bucket.name}; accepted: a value for each item`,
      );
  }
}

export function fixedWeight(printed: number): number {
  return Math.round(printed * FULL_WEIGHT);
}

export function isMerging({ pgs, placedPgs, target }: Pool): boolean {
  return target.pgs < pgs || target.placedPgs < placedPgs;
}

/** Whether a Ceph release is the wanted one or newer. Ceph names its releases in alphabetical order. */
export function isAtLeast(release: string, wanted: 'luminous' | 'quincy'): boolean {
  return release !== 'unknown' && release >= wanted;
}

export function osdName(osd: number): string {
  return `osd.${osd}`;
}

/** Ceph keeps a shadow of each bucket for each device class, named like `host1~ssd`. */
export function realName({ name }: OsdMapBucket): string {
  return name.replace(/~.*/, '');
}

export function realBuckets({ buckets }: Crush): readonly OsdMapBucket[] {
  return buckets.filter((bucket) => bucket.name === realName(bucket));
}

export interface Location {
  /** The CRUSH weight. */
  readonly weight: number;
  /** The buckets above the OSD, from the top down. */
  readonly path: readonly OsdMapBucket[];
}

/** The OSDs below these buckets; by default below all roots. */
export function locationsIn(crush: Crush, tops = rootsOf(crush)): ReadonlyMap<number, Location> {
  const byId = new Map(crush.buckets.map((bucket) => [bucket.id, bucket]));
  const locations = new Map<number, Location>();
  const visit = (bucket: OsdMapBucket, path: readonly OsdMapBucket[]) => {
    for (const { id, weight } of bucket.items) {
      const child = byId.get(id);
      if (child) visit(child, [...path, child]);
      else if (!locations.has(id)) locations.set(id, { weight, path });
    }
  };
  for (const top of tops) visit(top, [top]);
  return locations;
}

function rootsOf(crush: Crush): readonly OsdMapBucket[] {
  const children = new Set(crush.buckets.flatMap(({ items }) => items.map(({ id }) => id)));
  return realBuckets(crush).filter(({ id }) => !children.has(id));
}
