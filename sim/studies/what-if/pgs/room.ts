import { sumSimple } from 'simple-statistics';
import { type Block, placesIn } from '../../../topology/ceph/osd-map/pool-rule.ts';
import { FlowNode, maxFlowShortfall } from '../../../topology/max-flow.ts';
import { type CephCluster, inService, type OsdDisk, type Pg } from './cluster.ts';
import { Fills } from './fills.ts';
import { isLost, isTooFull, type PgMove } from './moves.ts';

/**
 * The bytes that exceed the fill limit under any placement that the CRUSH rules allow. This is a maximum-flow problem:
 * each pool flows through its failure domains to the disks, and a domain takes no more shards of a PG than the rule
 * allows. Shards count as divisible, so the result is a lower bound.
 */
export function bytesMissing(cluster: CephCluster, end: Fills): number {
  const { disks, pgs, limit } = cluster;
  const source = new FlowNode();
  const sink = new FlowNode();
  const spaceOf = (disk: OsdDisk) => ({
    osd: disk.id,
    junction: new FlowNode(),
    bytes: Math.round((limit - end.of(disk)) * disk.capacityBytes),
  });
  const spaces = new Map(inService(cluster).map((disk) => [disk.id, spaceOf(disk)]));
  const alive = pgs.filter((pg) => !isLost(pg, disks));
  for (const own of Map.groupBy(alive, ({ pool }) => pool).values()) {
    const demands = new Map<Block, number>();
    for (const { osds, diskBytes } of own)
      for (const [position, osd] of osds.entries()) {
        const space = spaces.get(osd);
        const block = own[0]?.rule.blockOf(position, osd);
        if (!space || !block) continue;
        space.bytes += diskBytes;
        demands.set(block, (demands.get(block) ?? 0) + diskBytes);
      }
    const oneOfEach = sumSimple(own.map(({ diskBytes }) => diskBytes));
    const branch = (
      from: FlowNode,
      below: readonly ReturnType<typeof spaceOf>[],
      [level, ...deeper]: Block['levels'],
    ) => {
      if (level === undefined) for (const { junction } of below) from.addArc(oneOfEach, junction);
      else
        for (const domain of Map.groupBy(below, ({ osd }) => level.domains.get(osd)?.id ?? osd).values())
          branch(from.addArc(oneOfEach * placesIn(deeper)), domain, deeper);
    };
    for (const [{ osds, levels }, bytes] of demands)
      branch(
        source.addArc(bytes),
        [...spaces.values()].filter(({ osd }) => osds.has(osd)),
        levels,
      );
  }
  for (const { junction, bytes } of spaces.values()) junction.addArc(Math.max(0, bytes), sink);
  return maxFlowShortfall(source, sink) + sumSimple(Array.from(spaces.values(), ({ bytes }) => Math.max(0, -bytes)));
}

/**
 * Counts the PGs that never find room on all their target disks, even after every other backfill has ended. Ceph
 * reserves more than a shard's size, so a PG that it has already refused stays blocked until one of its targets gets
 * emptier.
 */
export function countBlockedPgs(cluster: CephCluster, moves: readonly PgMove[], dumped: readonly Pg[]): number {
  const fills = new Fills(cluster);
  const start = new Fills(cluster);
  const refused = new Map(dumped.filter(isTooFull).map(({ id, osds }) => [id, osds.join()]));
  const isAsRefused = ({ pg, to }: PgMove) => refused.get(pg.id) === pg.osds.join() && fills.of(to) >= start.of(to);
  const open = new Set(Map.groupBy(moves, ({ pg }) => pg).values());
  for (let before = Infinity; open.size < before;) {
    before = open.size;
    for (const own of open) {
      if (own.every(isAsRefused) || own.some(({ pg, to }) => fills.of(to, pg.diskBytes) > cluster.limit)) continue;
      for (const move of own) fills.apply(move);
      open.delete(own);
    }
  }
  return open.size;
}
