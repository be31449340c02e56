import { resolve } from 'node:path';
import { UserError } from '../../../experiment/user-error.ts';
import { type Dumps, readChangedDumps, readDumps } from '../../../topology/ceph/osd-map/dumps.ts';
import { osdMapOf } from '../../../topology/ceph/osd-map/osd-map.ts';
import { blaming, type Question } from '../question.ts';
import { changedMap } from './changed-map.ts';
import { type Cluster, disksOf, remappedPgs, sizedPgs } from './cluster.ts';
import { dumpWarnings } from './warnings.ts';

const DEFAULT_BACKFILL_FULL = 0.9;

/** Reads the dumps and makes the changes. @throws UserError */
export async function loadCluster(question: Question, root: string) {
  const inCluster = blaming('--cluster', question.cluster);
  const inAfter = question.after === undefined ? inCluster : blaming('--after', question.after);
  const dumps = await inCluster(() => readDumps(resolve(root, question.cluster)));
  const after: Partial<Dumps> = await inAfter(async () =>
    question.after ? readChangedDumps(resolve(root, question.after)) : {},
  );
  const before = await inCluster(() => osdMapOf(dumps));
  const { map, models } = await inAfter(() => changedMap(dumps, after, question));
  const newCapacityOf = (osd: number) => (after.osdDf ?? dumps.osdDf).get(models.get(osd) ?? osd)?.capacityBytes;
  const disks = await inCluster(() => disksOf(before, map, dumps.osdDf, newCapacityOf));
  if (![...disks.values()].some(({ isIn }) => isIn))
    throw new UserError('the change leaves no disk in service; accepted: a part of the cluster');
  const oldPgs = await inCluster(() => sizedPgs(before, dumps));
  const pgs = await inAfter(() => remappedPgs(oldPgs, before, map));
  // Ceph keeps the ratio in 32 bits, and prints 0.9 as 0.8999999762.
  const limit = Number((after.osdDump ?? dumps.osdDump).backfillfull_ratio.toFixed(6)) || DEFAULT_BACKFILL_FULL;
  const cluster: Cluster = { map, disks, pgs, limit };
  return {
    cluster,
    epoch: dumps.osdDump.epoch,
    hasRealSizes: oldPgs.every(({ id }) => dumps.pgDump?.has(id)),
    warnings: dumpWarnings(dumps, oldPgs, after.osdDump),
  };
}
