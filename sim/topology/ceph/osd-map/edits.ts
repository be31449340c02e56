import { isDeepStrictEqual } from 'node:util';
import { sumSimple } from 'simple-statistics';
import {
  type Crush,
  FULL_WEIGHT,
  fixedWeight,
  type OsdMap,
  type OsdMapBucket,
  type Pool,
  realName,
} from './osd-map.ts';

/** Changes the map as `ceph osd reweight` does. A factor of 0 marks the OSDs out. */
export function withReweight(map: OsdMap, osds: readonly number[], factor: number): OsdMap {
  return withState(map, osds, { reweight: Math.trunc(factor * FULL_WEIGHT) });
}

export function withLost(map: OsdMap, osds: readonly number[]): OsdMap {
  return withState(map, osds, { reweight: 0, isUp: false });
}

export function withNewOsds(map: OsdMap, osds: readonly number[]): OsdMap {
  return withState(map, osds, { reweight: FULL_WEIGHT, isUp: true });
}

function withState(map: OsdMap, ids: readonly number[], state: { reweight: number; isUp?: boolean }): OsdMap {
  const osds = new Map(map.osds);
  for (const id of ids) osds.set(id, { isUp: false, ...osds.get(id), ...state });
  return { ...map, osds };
}

/** Sets the CRUSH weight of these OSDs to 0, as `ceph osd crush reweight` does. */
export function withoutWeight(map: OsdMap, osds: readonly number[]): OsdMap {
  const crush = structuredClone(map.crush);
  for (const osd of osds) setWeight(crush, osd, 0);
  return withCrush(map, crush);
}

/** Replaces the CRUSH map. Like Ceph, it recomputes the straws of each bucket whose items have changed. */
export function withCrush(map: OsdMap, crush: Crush): OsdMap {
  const itemsOf = ({ buckets }: Crush, id: number) => buckets.find((bucket) => bucket.id === id)?.items;
  const unchanged = [...map.oldStraws].filter((id) => isDeepStrictEqual(itemsOf(crush, id), itemsOf(map.crush, id)));
  return { ...map, crush, oldStraws: new Set(unchanged) };
}

/** Sets a pool's target number of PGs, as `ceph osd pool set` does for `pg_num` and `pgp_num`. */
export function withTarget(map: OsdMap, { id }: Pool, pgs: number): OsdMap {
  return {
    ...map,
    pools: map.pools.map((pool) => (pool.id === id ? { ...pool, target: { pgs, placedPgs: pgs } } : pool)),
  };
}

export function withSplitsDone(map: OsdMap): OsdMap {
  const pools = map.pools.map((pool) => {
    const pgs = Math.max(pool.pgs, pool.target.pgs);
    return { ...pool, pgs, placedPgs: Math.min(pgs, Math.max(pool.placedPgs, pool.target.placedPgs)) };
  });
  return { ...map, pools };
}

/**
 * Adds a copy of the host `model` below `parent`. New OSDs and buckets get the lowest free ids, as a monitor assigns
 * them.
 *
 * @returns The new map, and for each new OSD the OSD that it copies.
 */
export function withHostLike(map: OsdMap, model: OsdMapBucket, parent: OsdMapBucket, name: string) {
  const crush = structuredClone(map.crush);
  const takenOsds = new Set([...map.osds.keys(), ...crush.buckets.flatMap(({ items }) => items.map(({ id }) => id))]);
  const copies = new Map(model.items.map(({ id }) => [id, allocateId(takenOsds, 0, 1)]));
  for (const [old, id] of copies)
    crush.devices.push({ id, class: crush.devices.findLast((device) => device.id === old)?.class ?? '' });
  addBucketLike(crush, model, parent, name, ({ items }) =>
    items.map((item) => ({ ...item, id: copies.get(item.id) ?? item.id })),
  );
  return {
    map: withNewOsds(withCrush(map, crush), [...copies.values()]),
    models: new Map(Array.from(copies, ([old, id]) => [id, old])),
  };
}

/** Adds an empty bucket of the same type as `model` below `parent`. */
export function withEmptyBucket(map: OsdMap, model: OsdMapBucket, parent: OsdMapBucket, name: string): OsdMap {
  const crush = structuredClone(map.crush);
  addBucketLike(crush, model, parent, name, () => []);
  return withCrush(map, crush);
}

/** Adds a bucket, and one for each of the model's device classes. */
function addBucketLike(
  crush: Crush,
  model: OsdMapBucket,
  parent: OsdMapBucket,
  name: string,
  itemsFor: (bucket: OsdMapBucket) => OsdMapBucket['items'],
): void {
  const takenBuckets = new Set(crush.buckets.map(({ id }) => id));
  const shadows = crush.buckets.filter((bucket) => bucket.id !== model.id && realName(bucket) === model.name);
  for (const bucket of [model, ...shadows]) {
    const suffix = bucket.name.slice(model.name.length);
    const id = allocateId(takenBuckets, -1, -1);
    const items = itemsFor(bucket);
    crush.buckets.push({ ...bucket, id, name: name + suffix, items });
    const above = crush.buckets.find((each) => each.name === parent.name + suffix);
    above?.items.push({ id, weight: 0 });
    for (const { bucket_id, weight_set, ids } of Object.values(crush.choose_args).flat()) {
      if (bucket_id !== above?.id) continue;
      for (const weights of weight_set) weights.push(0);
      if (ids.length > 0) ids.push(id);
    }
    setWeight(crush, id, weightOf(items));
  }
}

function allocateId(taken: Set<number>, first: number, step: number): number {
  let id = first;
  while (taken.has(id)) id += step;
  taken.add(id);
  return id;
}

function weightOf(items: OsdMapBucket['items']): number {
  return sumSimple(items.map(({ weight }) => weight));
}

function positionsInBuckets({ buckets }: Crush, id: number) {
  return buckets
    .map((bucket) => ({ bucket, at: bucket.items.findIndex((item) => item.id === id) }))
    .filter(({ at }) => at >= 0);
}

/**
 * Sets an item's weight, also in the weight sets, and updates the weights of the buckets above it as a monitor does.
 */
function setWeight(crush: Crush, id: number, weight: number, isSum = false): void {
  for (const { bucket, at } of positionsInBuckets(crush, id)) {
    bucket.items[at] = { id, weight };
    setWeight(crush, bucket.id, weightOf(bucket.items), true);
    for (const args of Object.values(crush.choose_args)) {
      const sets = args.find(({ bucket_id }) => bucket_id === bucket.id)?.weight_set ?? [];
      if (!isSum) for (const weights of sets) weights[at] = weight / FULL_WEIGHT;
      if (sets.length > 0) propagateWeightSets(crush, args, bucket.id, sets);
    }
  }
}

/**
 * Writes the sums of a bucket's weight sets into the weight sets of its ancestors, and creates any that are missing.
 */
function propagateWeightSets(
  crush: Crush,
  args: Crush['choose_args'][string],
  id: number,
  sets: readonly number[][],
): void {
  const sums = sets.map((weights) => sumSimple(weights.map(fixedWeight)) / FULL_WEIGHT);
  for (const { bucket, at } of positionsInBuckets(crush, id)) {
    const arg = args.find(({ bucket_id }) => bucket_id === bucket.id) ?? {
      bucket_id: bucket.id,
      weight_set: [],
      ids: [],
    };
    if (!args.includes(arg)) args.push(arg);
    if (arg.weight_set.length === 0)
      arg.weight_set = sums.map(() => bucket.items.map(({ weight }) => weight / FULL_WEIGHT));
    if (arg.weight_set.length !== sums.length) continue;
    arg.weight_set = arg.weight_set.map((weights, position) => weights.with(at, sums[position] ?? 0));
    propagateWeightSets(crush, args, bucket.id, arg.weight_set);
  }
}
