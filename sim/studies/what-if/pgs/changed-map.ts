import { UserError } from '../../../base/errors.ts';
import type { Dumps } from '../../../topology/ceph/osd-map/dumps.ts';
import {
  withCrush,
  withEmptyBucket,
  withHostLike,
  withNewOsds,
  withSplitsDone,
} from '../../../topology/ceph/osd-map/edits.ts';
import { locationsIn, type OsdMap, osdMapOf } from '../../../topology/ceph/osd-map/osd-map.ts';
import { withValidUpmaps } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import { findTarget, type WhatIfQuestion } from '../question.ts';
import { loseOperation, type OsdMapChange, removeOperation, reweightOperation, splitOperation } from './operations.ts';
import { bucketsOf, findPool, osdsOf } from './targets.ts';

/**
 * Applies all changes to the OSD map, and lists the Ceph commands that make them and undo them.
 *
 * @param dumps - The dumps, including those of `--after`, on top of which the other changes apply.
 * @returns also `models`: for each OSD that `--add` creates, the existing OSD that it is modelled on
 */
export function changedMap(dumped: OsdMap, dumps: Dumps, question: WhatIfQuestion) {
  const { reweight = [], remove = [], drain, lose, pgNum = [] } = question;
  const { map: start, models, commands } = mapWithNewHosts(dumped, dumps, question);
  const osdsIn = (flag: string, targets: readonly string[]) => [
    ...new Set(targets.flatMap((target) => osdsOf(start, flag, target))),
  ];
  const lost = osdsIn('--lose', lose ?? []);
  const operations: readonly OsdMapChange[] = [
    ...reweight.map(({ target, factor }) => reweightOperation(start, osdsIn('--reweight', [target]), factor)),
    ...remove.map((target) => removeOperation(start, target)),
    reweightOperation(
      start,
      osdsIn('--drain', drain ?? []).filter((osd) => !lost.includes(osd)),
      0,
    ),
    loseOperation(lost),
    ...pgNum.map(({ pool, count }) => splitOperation(findPool('--pg-num', pool, start), count)),
  ].filter((operation) => operation.commands.length > 0);
  const after = (some: readonly OsdMapChange[]) =>
    withSplitsDone(some.reduce((map, operation, i) => operation.apply(i > 0 ? withValidUpmaps(map) : map), start));
  const backs = operations.flatMap(({ back }) => back ?? []).reverse();
  const locations = locationsIn(start.crush);
  const canReturn = (osd: number) => start.osds.get(osd)?.reweight && locations.get(osd)?.weight && !lost.includes(osd);
  return {
    map: after(operations),
    models,
    /** The map with new hosts but before the other changes. It still has all upmap entries of the dump. */
    start,
    commands: [...commands, ...operations.flatMap((operation) => operation.commands)],
    emptied: backs.flatMap(({ osds }) => osds).filter(canReturn),
    waysBack: backs.flatMap((back) => back.commands),
    /** The map as it will be once the drained or removed disks are brought back. */
    lasting: () => withValidUpmaps(after(operations.filter(({ back }) => !back))),
  };
}

/**
 * Applies `--after` and `--add`. No single Ceph command makes these changes, so the command list gets comments instead.
 */
function mapWithNewHosts(dumped: OsdMap, dumps: Dumps, { after, add = [] }: WhatIfQuestion) {
  let map: OsdMap = { ...osdMapOf(dumps), oldStraws: withCrush(dumped, dumps.crushDump).oldStraws };
  // An edited CRUSH map may contain disks that the OSD map does not have yet.
  const known = new Set([...map.osds.keys(), ...locationsIn(dumped.crush).keys()]);
  map = withNewOsds(
    map,
    [...locationsIn(map.crush).keys()].filter((osd) => !known.has(osd)),
  );
  const models = new Map<number, number>();
  for (const { like, count, under } of add)
    for (let i = 0; i < count; i++) {
      const grown = withNewHost(withDomain(map, like, under), like, under);
      map = grown.map;
      for (const [osd, model] of grown.models) models.set(osd, models.get(model) ?? model);
    }
  const commands = [
    ...(after === undefined ? [] : ['# Change the maps to those of --after.']),
    ...(add.length > 0 ? ['# Add the hosts. If they get other ids than assumed, take new dumps and plan again.'] : []),
  ];
  return { map, models, commands };
}

/** Creates the bucket `TYPE:NAME` if it is new, beside the bucket of that type which holds the host `like`. */
function withDomain(map: OsdMap, like: string, under = ''): OsdMap {
  const [, type, name] = /^([^:]+):([\w.-]+)$/.exec(under) ?? [];
  const buckets = bucketsOf(map);
  if (name === undefined || buckets.some((bucket) => bucket.name === name)) return map;
  const parentOf = (child: { readonly id: number }) =>
    buckets.find(({ items }) => items.some(({ id }) => id === child.id));
  let model = parentOf(findTarget('--add', like, buckets));
  while (model && model.type !== type) model = parentOf(model);
  const parent = model && parentOf(model);
  if (model && parent) return withEmptyBucket(map, model, parent, name);
  throw new UserError(
    `--add: found '${under}', but ${like} is in no ${type}; accepted: a type of bucket that it is in`,
  );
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
