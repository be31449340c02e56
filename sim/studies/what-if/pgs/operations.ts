import { UserError } from '../../../base/errors.ts';
import { quotedForSh } from '../../../base/shell.ts';
import { COMPAT } from '../../../topology/ceph/osd-map/crush-tree.ts';
import { withLost, withoutWeight, withReweight, withTarget } from '../../../topology/ceph/osd-map/edits.ts';
import {
  FULL_WEIGHT,
  fixedWeight,
  MAX_PGS,
  type OsdMap,
  osdName,
  type Pool,
  realBuckets,
} from '../../../topology/ceph/osd-map/osd-map.ts';
import { findTarget } from '../question.ts';
import { osdsOf, targetsIn } from './targets.ts';

/** One change of the OSD map. Ceph's monitor drops invalid upmap entries after each change, so the order matters. */
export interface OsdMapChange {
  readonly apply: (map: OsdMap) => OsdMap;
  readonly commands: readonly string[];
  /** The commands that reverse a drain or a removal. They must run before a plan is undone. */
  readonly back?: { readonly osds: readonly number[]; readonly commands: readonly string[] };
}

function markCommands(state: 'in' | 'out', osds: readonly number[]): readonly string[] {
  return osds.length > 0 ? [`ceph osd ${state} ${osds.join(' ')}`] : [];
}

export function reweightOperation(start: OsdMap, osds: readonly number[], factor: number): OsdMapChange {
  const apply = (map: OsdMap) => withReweight(map, osds, factor);
  if (factor === 0 || osds.length === 0) {
    const wereIn = osds.filter((osd) => start.osds.get(osd)?.reweight);
    return { apply, commands: markCommands('out', osds), back: { osds, commands: markCommands('in', wereIn) } };
  }
  const weights = JSON.stringify(Object.fromEntries(osds.map((osd) => [osd, `${Math.trunc(factor * FULL_WEIGHT)}`])));
  return {
    apply,
    commands: [osds.length > 1 ? `ceph osd reweightn '${weights}'` : `ceph osd reweight ${osds[0]} ${factor}`],
  };
}

export function loseOperation(osds: readonly number[]): OsdMapChange {
  return { apply: (map) => withLost(map, osds), commands: markCommands('out', osds) };
}

export function removeOperation(start: OsdMap, target: string): OsdMapChange {
  const { id, name } = findTarget('--remove', target, targetsIn(start));
  const osds = osdsOf(start, '--remove', target);
  return {
    apply: (map) => withoutWeight(map, osds),
    commands: [`ceph osd crush ${id < 0 ? 'reweight-subtree' : 'reweight'} ${quotedForSh(name)} 0`],
    back: { osds, commands: osds.flatMap((osd) => restoreWeightCommands(start, osd)) },
  };
}

/**
 * The commands that restore an OSD's CRUSH weight, and then its weight-set values, which `ceph osd crush reweight`
 * overwrites.
 */
function restoreWeightCommands({ crush, pools }: OsdMap, osd: number): readonly string[] {
  const host = realBuckets(crush).find(({ items }) => items.some(({ id }) => id === osd));
  if (host === undefined) return [];
  const at = host.items.findIndex(({ id }) => id === osd);
  // Round up, because Ceph rounds a weight down to its fixed-point format.
  const printed = (weight = 0) => Math.ceil((1e5 * weight) / FULL_WEIGHT) / 1e5;
  const inSets = Object.entries(crush.choose_args).flatMap(([key, args]) => {
    const pool = pools.find(({ id }) => `${id}` === key);
    const verb = pool ? `reweight ${quotedForSh(pool.name)}` : key === COMPAT && 'reweight-compat';
    const sets = args.find(({ bucket_id }) => bucket_id === host.id)?.weight_set ?? [];
    const weights = sets.map((set) => printed(fixedWeight(set[at] ?? 0))).join(' ');
    return verb && weights ? `ceph osd crush weight-set ${verb} ${osdName(osd)} ${weights}` : [];
  });
  return [`ceph osd crush reweight ${osdName(osd)} ${printed(host.items[at]?.weight)}`, ...inSets];
}

export function splitOperation(pool: Pool, count: number): OsdMapChange {
  const apply = (map: OsdMap) => {
    const others = map.pools.filter(({ id }) => id !== pool.id);
    const most = others.reduce((left, { pgs, target }) => left - Math.max(pgs, target.pgs), MAX_PGS);
    if (count >= pool.pgs && count <= most) return withTarget(map, pool, count);
    throw new UserError(`--pg-num: found ${count} for ${pool.name}; accepted: from its ${pool.pgs} PGs up to ${most}`);
  };
  return {
    apply,
    commands: ['pg_num', 'pgp_num'].map((key) => `ceph osd pool set ${quotedForSh(pool.name)} ${key} ${count}`),
  };
}
