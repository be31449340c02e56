import { type Bucket, type Crush, FULL_WEIGHT, type OsdMap, realName } from './osd-map.ts';

/** As `ceph osd reweight`; 0 marks the OSDs out. */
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

/**
 * Adds a host with the disks of `model` below `parent`. OSDs and buckets get the lowest free ids, as from a monitor.
 *
 * @returns the map, and for each new OSD the one that it is modelled on
 */
export function withHostLike(map: OsdMap, model: Bucket, parent: Bucket, name: string) {
  const crush = structuredClone(map.crush);
  const takenOsds = new Set([...map.osds.keys(), ...crush.buckets.flatMap(({ items }) => items.map(({ id }) => id))]);
  const copies = new Map(model.items.map(({ id }) => [id, takeFree(takenOsds, 0, 1)]));
  for (const [old, id] of copies)
    crush.devices.push({ id, class: crush.devices.findLast((device) => device.id === old)?.class ?? '' });
  const takenBuckets = new Set(crush.buckets.map(({ id }) => id));
  const shadows = crush.buckets.filter((bucket) => bucket.id !== model.id && realName(bucket) === model.name);
  for (const bucket of [model, ...shadows]) {
    const suffix = bucket.name.slice(model.name.length);
    const id = takeFree(takenBuckets, -1, -1);
    const items = bucket.items.map((item) => ({ ...item, id: copies.get(item.id) ?? item.id }));
    crush.buckets.push({ ...bucket, id, name: name + suffix, items });
    crush.buckets.find((above) => above.name === parent.name + suffix)?.items.push({ id, weight: 0 });
    for (const { weight } of items) addWeight(crush, id, weight);
  }
  return {
    map: withNewOsds({ ...map, crush }, [...copies.values()]),
    models: new Map(Array.from(copies, ([old, id]) => [id, old])),
  };
}

function takeFree(taken: Set<number>, first: number, step: number): number {
  let id = first;
  while (taken.has(id)) id += step;
  taken.add(id);
  return id;
}

function addWeight(crush: Crush, id: number, weight: number): void {
  for (const bucket of crush.buckets) {
    const item = bucket.items.find((each) => each.id === id);
    if (item === undefined) continue;
    item.weight += weight;
    addWeight(crush, bucket.id, weight);
  }
}
