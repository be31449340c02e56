import { sumOf } from '../../../base/collections.ts';
import { dumpsAround, dumpsOf, mappingOf, SMALL } from './clusters.ts';
import { type Disk, type Drawn, disksOf, SHARDS_ON_SMALLEST } from './drawn-clusters.ts';

/** A drawn cluster whose PGs lie where Ceph's own mapping puts them, under its default rules and without a balancer. */
export async function mappedByCrush(drawn: Drawn, isCoded: boolean) {
  const even = disksOf(drawn);
  const shardSize = Math.min(...even.map(({ size }) => size)) / SHARDS_ON_SMALLEST;
  const cluster = dumpsWith(even, Math.round(sumOf(even, ({ before }) => before) / shardSize / 3), isCoded);
  const mapWithout = async (isOut: (disk: Disk) => boolean) => {
    const drain = even.flatMap((disk, i) => (isOut(disk) ? `osd.${i}` : []));
    return Object.values(await mappingOf({ cluster, drain }));
  };
  const from = await mapWithout(({ before }) => before === 0);
  const to = await mapWithout(({ state }) => state !== 'in');
  const last = await mapWithout(({ state, host }) => state !== 'in' || (drawn.losesHost && host === 0));
  const moved = drawn.change === 'down' ? 0 : drawn.progress * from.length;
  const now = [...to.slice(0, moved), ...from.slice(moved)];
  const bytesOn = (osd: number, pgs: typeof from) => shardSize * pgs.filter((osds) => osds.includes(osd)).length;
  return {
    disks: even.map((disk, i) => ({ ...disk, before: bytesOn(i, from), used: bytesOn(i, now) })),
    /** CRUSH gives up on some shards if most of a needed host is out. */
    isPlaced: last.every((osds) => osds.filter((osd) => osd in even).length === 3),
    endFill: Math.max(...even.map(({ size }, i) => bytesOn(i, last) / size)),
  };
}

/** The bytes on each disk before and after these get the CRUSH weight 0, and those are marked out. */
export async function emptiedByCrush(
  disks: readonly Disk[],
  isCoded: boolean,
  change: { readonly remove: readonly string[]; readonly drain: readonly string[] },
) {
  const shardSize = 1 / (4 * SHARDS_ON_SMALLEST);
  const cluster = dumpsWith(disks, Math.round(sumOf(disks, ({ used }) => used) / shardSize / 3), isCoded);
  const bytesAfter = async (made: Partial<typeof change>) => {
    const shards = Object.values(await mappingOf({ cluster, ...made })).flat();
    return disks.map((_, i) => shardSize * shards.filter((osd) => osd === i).length);
  };
  return { before: await bytesAfter({}), after: await bytesAfter(change) };
}

function dumpsWith(disks: readonly Disk[], pgs: number, isCoded: boolean): string {
  const osds = disks.map(({ host, size }, id) => ({ id, host, name: `osd.${id}`, weight: Math.round(65_536 * size) }));
  const { types, tunables, rules } = dumpsOf(SMALL)['crush-dump'];
  const bucketOf = (id: number, name: string, type: string, items: readonly { id: number; weight: number }[]) => ({
    id,
    name,
    type_name: type,
    type_id: types.find((each: { name: string }) => each.name === type).type_id,
    alg: 'straw2',
    hash: 'rjenkins1',
    weight: sumOf(items, ({ weight }) => weight),
    items,
  });
  const hosts = [...Map.groupBy(osds, ({ host }) => host)].map(([host, own]) =>
    bucketOf(-2 - host, `n${host}`, 'host', own),
  );
  const crush = { devices: osds, types, tunables, rules, buckets: [bucketOf(-1, 'default', 'root', hosts), ...hosts] };
  return dumpsAround(crush, Number(isCoded), {}, { size: 3, pg_num: pgs, pg_placement_num: pgs });
}
