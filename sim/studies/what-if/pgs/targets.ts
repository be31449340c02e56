import { locationsIn, type OsdMap, osdName, type Pool, realBuckets } from '../../../topology/ceph/osd-map/osd-map.ts';
import { findNamed, findTarget } from '../question.ts';

/** Finds a pool by name, or else by id. @throws UserError */
export function findPool(flag: string, text: string, { pools }: OsdMap): Pool {
  const byId = pools.some(({ name }) => name === text) ? undefined : pools.find(({ id }) => `${id}` === text);
  return byId ?? findNamed(flag, text, pools, ({ name }) => name);
}

export function bucketsOf({ crush }: OsdMap) {
  return realBuckets(crush).map((bucket) => ({ ...bucket, type: bucket.type_name }));
}

export function targetsIn(map: OsdMap) {
  return [...Array.from(map.osds.keys(), (id) => ({ id, type: 'disk', name: osdName(id) })), ...bucketsOf(map)];
}

export function osdsOf(map: OsdMap, flag: string, target: string): readonly number[] {
  const found = findTarget(flag, target, targetsIn(map));
  const bucket = map.crush.buckets.find(({ id }) => id === found.id);
  return bucket ? [...locationsIn(map.crush, [bucket]).keys()] : [found.id];
}
