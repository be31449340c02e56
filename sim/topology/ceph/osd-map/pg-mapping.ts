import { rjenkins2 } from '../../../algorithms/placements/crush/rjenkins.ts';
import type { OsdMap, Pool, UpmapPair } from './osd-map.ts';
import { PoolRule } from './pool-rule.ts';

export interface MappedPg {
  /** The PG's id, such as `3.1f`. */
  readonly id: string;
  readonly pool: Pool;
  readonly seed: number;
  readonly rule: PoolRule;
  /** The OSDs that CRUSH chooses, before upmap entries are applied. */
  readonly raw: readonly number[];
  /**
   * The OSDs after upmap entries are applied, including OSDs that are down. An unplaced shard is left out, or is
   * `noItem` under `indep`.
   */
  readonly osds: readonly number[];
  /** The PG's `pg_upmap_items` that a monitor would keep. */
  readonly pairs: readonly UpmapPair[];
  /** The PG's `pg_upmap` entry, if a monitor would keep it; otherwise empty. */
  readonly whole: readonly number[];
}

/**
 * Maps all PGs, after dropping the upmap entries that a monitor would drop.
 *
 * Source: Ceph, `pg_pool_t::raw_pg_to_pps`, `OSDMap::_apply_upmap` and `OSDMap::check_pg_upmaps`.
 *
 * @throws InputError for a rule that is not supported
 */
export function mapPgs(map: OsdMap): readonly MappedPg[] {
  return map.pools.flatMap((pool) => {
    const rule = new PoolRule(map, pool);
    return Array.from({ length: pool.pgs }, (_, seed) => mapPg(map, pool, rule, seed));
  });
}

export function mapPg(map: OsdMap, pool: Pool, rule: PoolRule, seed: number): MappedPg {
  const id = pgId(pool, seed);
  const placed = stableMod(seed, pool.placedPgs);
  const raw = rule.osdsOf(pool.hashesPoolId ? rjenkins2(placed, pool.id) : placed + pool.id);
  return withUpmap({ id, pool, seed, rule, raw, osds: raw, pairs: [], whole: [] }, map.upmapItems.get(id) ?? [], map);
}

/** Removes the upmap entries that a monitor would drop. A later change of the map does not restore them. */
export function withValidUpmaps(map: OsdMap): OsdMap {
  const hasEntry = (id: string) => map.upmapItems.has(id) || map.upmaps.has(id);
  const pgs = map.pools.flatMap((pool) => {
    const rule = new PoolRule(map, pool);
    const seeds = [...Array(pool.pgs).keys()].filter((seed) => hasEntry(pgId(pool, seed)));
    return seeds.map((seed) => mapPg(map, pool, rule, seed));
  });
  return withEntriesOf(map, pgs);
}

export function withEntriesOf(map: OsdMap, pgs: readonly MappedPg[]): OsdMap {
  return {
    ...map,
    upmaps: new Map(pgs.filter(({ whole }) => whole.length > 0).map(({ id, whole }) => [id, whole])),
    upmapItems: new Map(pgs.filter(({ pairs }) => pairs.length > 0).map(({ id, pairs }) => [id, pairs])),
  };
}

/** The PG with these pairs as its `pg_upmap_items`. */
export function withUpmap(pg: MappedPg, pairs: readonly UpmapPair[], map: OsdMap): MappedPg {
  const { id, pool, raw, rule } = pg;
  const plain = { ...pg, osds: raw, pairs: [], whole: [] };
  const isOut = (osd: number) => !map.osds.get(osd)?.reweight;
  const whole = map.upmaps.get(id);
  // A `pg_upmap` entry that names an out OSD has no effect, but the monitor keeps it.
  if (whole?.some(isOut)) return { ...plain, whole };
  if (whole ? whole.length !== pool.size : pairs.length === 0) return plain;
  const osds = [...(whole ?? raw)];
  for (const { from, to } of pairs)
    if (osds.includes(from) && !osds.includes(to) && !isOut(to)) osds[osds.indexOf(from)] = to;
  if (!rule.passesMonitor(osds)) return plain;
  const kept = pairs.filter(({ from, to }) => raw.includes(from) && !isOut(to));
  return kept.length < pairs.length ? withUpmap(pg, kept, map) : { ...pg, osds, pairs, whole: whole ?? [] };
}

/** The pairs that turn `raw` into `wanted`. Undefined if OSDs swap positions, which pairs cannot express. */
export function pairsFor(raw: readonly number[], wanted: readonly number[]): readonly UpmapPair[] | undefined {
  const open = raw.map((from, i) => ({ from, to: wanted[i] ?? from })).filter(({ from, to }) => from !== to);
  const pairs: UpmapPair[] = [];
  while (open.length > 0) {
    // Ceph skips a pair whose target is still in the PG.
    const next = open.findIndex(({ to }) => !open.some(({ from }) => from === to));
    if (next < 0) return undefined;
    pairs.push(...open.splice(next, 1));
  }
  return pairs;
}

export function pgId(pool: Pool, seed: number): string {
  return `${pool.id}.${seed.toString(16)}`;
}

/** Ceph's stable modulo: maps a hash, or the seed of a child PG, to one of `count` PGs. */
export function stableMod(seed: number, count: number): number {
  const range = nextPowerOfTwo(count);
  return seed % range < count ? seed % range : seed % (range / 2);
}

/** A PG's share of its pool's objects. Unless the count is a power of two, some PGs are twice as large as others. */
export function hashShare({ pool, seed }: MappedPg): number {
  const range = nextPowerOfTwo(pool.pgs);
  return (seed < range / 2 && seed + range / 2 >= pool.pgs ? 2 : 1) / range;
}

export function nextPowerOfTwo(count: number): number {
  return 1 << (32 - Math.clz32(count - 1));
}
