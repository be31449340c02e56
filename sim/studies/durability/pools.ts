import { sumSimple } from 'simple-statistics';
import { type Code, codeOf } from '../../algorithms/codes/code.ts';
import { InputError } from '../../input/input-error.ts';
import type { ListedPool } from '../../topology/device.ts';
import type { Topology } from '../../topology/read.ts';
import type { RedundancyLayout } from './model.ts';

/** Wider codes are refused, because the number of loss causes grows exponentially with the number of parity shards. */
export const MAX_PARITY_SHARDS = 4;
/**
 * A pool with a larger share of its shards outside the chosen disks is left out. A smaller share is put down to disks
 * that are down.
 */
const MAX_ABSENT_SHARE = 0.25;

/** A pool, with the disks to which its store maps each PG. */
export interface PlacedPool {
  readonly name: string;
  readonly code: Code;
  /** The amount of data in the pool, relative to the other pools. */
  readonly data: number;
  /** The disks of each PG, as positions in the topology's device list. */
  readonly sets: RedundancyLayout['sets'];
}

/** The pools that hold data, the largest first. None if the file does not say how they are placed. */
export function placedPools({ pools, devices }: Topology) {
  const positions = new Map(devices.map(({ name }, position) => [name, position]));
  const used = pools.filter(({ share }) => share > 0);
  try {
    const placed = used.flatMap((pool) => placedPool(pool, positions) ?? []).sort((a, b) => b.data - a.data);
    return { placed, leftOut: used.flatMap(({ name }) => (placed.some((pool) => pool.name === name) ? [] : name)) };
  } catch (error) {
    // The pool's CRUSH rule is of a kind that evenkeel cannot map.
    if (!(error instanceof InputError)) throw error;
    return { placed: [], leftOut: [] };
  }
}

function placedPool(pool: ListedPool, positions: ReadonlyMap<string, number>): PlacedPool | undefined {
  const [first = 1, parity] = pool.code.split('+').map(Number);
  const code = parity === undefined ? codeOf(1, first - 1) : codeOf(first, parity);
  if (code.parityShards > MAX_PARITY_SHARDS) return undefined;
  // If a CRUSH rule finds too few disks, the PG has permanent holes, which are dropped here.
  const pgs = pool.placements().map((disks) => disks.filter((name) => pool.disks.has(name) || positions.has(name)));
  const shards = pgs.flat();
  if (shards.filter((name) => !positions.has(name)).length > MAX_ABSENT_SHARE * shards.length) return undefined;
  const sets = pgs
    .filter((disks) => disks.length >= code.dataShards && disks.every((name) => positions.has(name)))
    .map((disks) => disks.flatMap((name) => positions.get(name) ?? []).sort((a, b) => a - b));
  return sets.length === 0 ? undefined : { name: pool.name, code, data: pool.share / code.overhead, sets };
}

/** Merges pools with the same redundancy into one layout, in which equal replica sets count once. */
export function layoutsOfPools(pools: readonly PlacedPool[]): readonly RedundancyLayout[] {
  const total = sumSimple(pools.map(({ data }) => data));
  const pgs = pools.flatMap(({ code: { dataShards }, data, sets }) =>
    sets.map((set) => ({ set, dataShards, share: data / total / sets.length })),
  );
  return Array.from(Map.groupBy(pgs, ({ set, dataShards }) => `${dataShards}/${set.length}`).values(), (alike) => ({
    sets: [...new Map(alike.map(({ set }) => [set.join(), set])).values()],
    dataShards: alike[0]?.dataShards ?? 1,
    share: sumSimple(alike.map(({ share }) => share)),
  }));
}
