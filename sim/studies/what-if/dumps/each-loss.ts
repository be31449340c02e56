import { withLost } from '../../../topology/ceph/osd-map/edits.ts';
import { mapPg, withEntriesOf } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import { PoolRule } from '../../../topology/ceph/osd-map/pool-rule.ts';
import type { CephCluster } from '../pgs/cluster.ts';
import { loadCluster } from '../pgs/load.ts';
import { outcomeOf } from '../pgs/outcome.ts';
import { osdsOf, targetsIn } from '../pgs/targets.ts';
import { blameErrorsOn, findNamed, type OnStage, throttledProgress, type WhatIfQuestion } from '../question.ts';
import type { EachLoss, Loss } from '../result.ts';
import { guardNoticesFor } from './guard.ts';

/**
 * Assesses the loss of each OSD, or of each CRUSH bucket of a type, one at a time, on top of the other changes.
 *
 * @throws UserError
 */
export async function assessEachLoss(
  type: string,
  question: WhatIfQuestion,
  root: string,
  onStage: OnStage,
): Promise<EachLoss> {
  await onStage('mapping the PGs');
  const { cluster: changed, notices } = await loadCluster(question, root);
  const cluster = { ...changed, map: withEntriesOf(changed.map, changed.pgs) };
  const all = targetsIn(cluster.map)
    .map(({ id, name, type }) => ({
      name,
      type: id < 0 ? type : 'osd',
      osds: id < 0 ? osdsOf(cluster.map, '--lose', name) : [id],
    }))
    .filter(({ osds }) => osds.some((osd) => cluster.map.osds.get(osd)?.reweight || cluster.disks.get(osd)?.isUp));
  findNamed('--lose', `each:${type}`, all, (target) => `each:${target.type}`);
  const targets = all.filter((target) => target.type === type);
  const stage = `losing each ${type}`;
  await onStage(stage);
  const onProgress = throttledProgress(stage, onStage);
  const inCluster = blameErrorsOn('--cluster', question.cluster);
  const losses = await inCluster(() =>
    targets.map(({ name, osds }, i): Loss => {
      onProgress(i / targets.length);
      const { disks: _, ...outcome } = outcomeOf(withoutDisks(cluster, new Set(osds)));
      return { name, ...outcome };
    }),
  );
  return {
    placement: 'ceph',
    each: type,
    limitPercent: 100 * cluster.limit,
    losses: losses.sort(worstFirst),
    notices: [
      ...notices,
      ...guardNoticesFor(
        cluster,
        targets.map(({ osds }) => osds),
      ),
    ],
  };
}

function worstFirst(a: Loss, b: Loss): number {
  return (
    b.health.lost - a.health.lost ||
    b.health.inactive - a.health.inactive ||
    Number(a.fits) - Number(b.fits) ||
    b.health.unplaced - a.health.unplaced ||
    b.fullest.percent - a.fullest.percent ||
    b.bytesToMove - a.bytesToMove
  );
}

/**
 * Marks OSDs as lost, and remaps only the PGs that used them. PGs under a multi-step rule are always remapped, since
 * such a rule may choose OSDs that its result does not show.
 */
export function withoutDisks(cluster: CephCluster, lost: ReadonlySet<number>): CephCluster {
  const map = withLost(cluster.map, [...lost]);
  const rules = new Map<number, PoolRule>();
  const isGone = (osd: number) => lost.has(osd);
  const pgs = cluster.pgs.map((pg) => {
    const { pool, raw, osds, seed } = pg;
    if (pg.rule.blocks.length === 1 && !raw.some(isGone) && !osds.some(isGone)) return pg;
    const rule = rules.getOrInsertComputed(pool.id, () => new PoolRule(map, pool));
    return { ...pg, ...mapPg(map, pool, rule, seed) };
  });
  const disks = Array.from(
    cluster.disks,
    ([id, disk]) => [id, isGone(id) ? { ...disk, isUp: false, isIn: false } : disk] as const,
  );
  return { ...cluster, map, pgs, disks: new Map(disks) };
}
