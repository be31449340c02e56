import { UserError } from '../../../experiment/user-error.ts';
import type { Dumps } from '../../../topology/ceph/osd-map/dumps.ts';
import { withHostLike, withLost, withNewOsds, withReweight } from '../../../topology/ceph/osd-map/edits.ts';
import { locationsIn, type OsdMap, osdMapOf, osdName, realBuckets } from '../../../topology/ceph/osd-map/osd-map.ts';
import { findTarget, type Question } from '../question.ts';

/**
 * The map after all changes.
 *
 * @param after - The dumps of `--after`, to which the other changes apply.
 * @returns also, for each OSD of `--add`, the one that it is modelled on
 */
export function changedMap(dumps: Dumps, after: Partial<Dumps>, question: Question) {
  const { add = [], reweight = [], drain = [], lose = [] } = question;
  let map = osdMapOf({ ...dumps, ...after });
  // An edited CRUSH map may bring disks that no OSD map knows yet.
  const known = new Set([...map.osds.keys(), ...locationsIn(dumps.crushDump).keys()]);
  map = withNewOsds(
    map,
    [...locationsIn(map.crush).keys()].filter((osd) => !known.has(osd)),
  );
  const models = new Map<number, number>();
  for (const { like, count, under } of add)
    for (let i = 0; i < count; i++) {
      const grown = withNewHost(map, like, under);
      map = grown.map;
      for (const [osd, model] of grown.models) models.set(osd, models.get(model) ?? model);
    }
  for (const { target, factor } of reweight) map = withReweight(map, osdsOf(map, '--reweight', target), factor);
  for (const target of drain) map = withReweight(map, osdsOf(map, '--drain', target), 0);
  for (const target of lose) map = withLost(map, osdsOf(map, '--lose', target));
  return { map, models };
}

function bucketsOf({ crush }: OsdMap) {
  return realBuckets(crush).map((bucket) => ({ ...bucket, type: bucket.type_name }));
}

function osdsOf(map: OsdMap, flag: string, target: string): readonly number[] {
  const disks = Array.from(map.osds.keys(), (id) => ({ id, type: 'disk', name: osdName(id) }));
  const found = findTarget(flag, target, [...disks, ...bucketsOf(map)]);
  const bucket = map.crush.buckets.find(({ id }) => id === found.id);
  return bucket ? [...locationsIn(map.crush, [bucket]).keys()] : [found.id];
}

function withNewHost(map: OsdMap, like: string, under: string | undefined) {
  const buckets = bucketsOf(map);
  const hosts = buckets.filter(({ items }) => items.length > 0 && items.every(({ id }) => id >= 0));
  const model = findTarget('--add', like, hosts);
  const parent =
    under === undefined
      ? buckets.find(({ items }) => items.some(({ id }) => id === model.id))
      : findTarget(
          '--add',
          under,
          buckets.filter(({ type_id }) => type_id > model.type_id),
        );
  if (!parent) throw new UserError(`--add: found '${like}', which is in no bucket; accepted: ${like}@BUCKET`);
  let number = 1;
  while (buckets.some(({ name }) => name === `new-${number}`)) number++;
  return withHostLike(map, model, parent, `new-${number}`);
}
