import type { Notice } from '../../../notices/notice.ts';
import { locationsIn } from '../../../topology/ceph/osd-map/osd-map.ts';
import { guardNotices, isGuarded } from '../../../topology/rules.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import type { CephCluster } from '../pgs/cluster.ts';

/**
 * Warns if Ceph would not automatically mark one of these sets of lost OSDs out, so that repair waits for an operator.
 */
export function guardNoticesFor({ map }: Pick<CephCluster, 'map'>, losses: readonly (readonly number[])[]): Notice[] {
  const rackType = map.crush.types.find(({ name }) => name === 'rack')?.type_id ?? Infinity;
  const disks = Array.from(locationsIn(map.crush), ([osd, { path }]) => {
    const rack = path.findLast(({ type_id }) => type_id >= rackType);
    return { osd, zone: '', rack: rack?.name ?? '' };
  });
  const isAway = (osd: number) => !map.osds.get(osd)?.isUp;
  const isStopped = losses.some((lost) =>
    isGuarded(SYSTEMS.ceph, disks, new Set(disks.filter(({ osd }) => lost.includes(osd) || isAway(osd)))),
  );
  return isStopped ? guardNotices(SYSTEMS.ceph, 'operator', 'decisive') : [];
}
