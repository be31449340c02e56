import { resolve } from 'node:path';
import { UserError } from '../../../base/errors.ts';
import { type Dumps, readChangedDumps, readDumps } from '../../../topology/ceph/osd-map/dumps.ts';
import { blameErrorsOn, type WhatIfQuestion } from '../question.ts';
import { changedMap } from './changed-map.ts';
import { type CephCluster, disksOf, inService, remappedPgs } from './cluster.ts';
import { dumpedPgs } from './dumped-pgs.ts';
import { dumpNotices } from './notices.ts';

export type LoadedCluster = Awaited<ReturnType<typeof loadCluster>>;

/** Reads Ceph's dumps, and applies the requested changes to the map. @throws UserError */
export async function loadCluster(question: WhatIfQuestion, root: string) {
  const inCluster = blameErrorsOn('--cluster', question.cluster);
  const inAfter = question.after === undefined ? inCluster : blameErrorsOn('--after', question.after);
  const dumps = await inCluster(() => readDumps(resolve(root, question.cluster)));
  const after: Partial<Dumps> = await inAfter(async () =>
    question.after ? readChangedDumps(resolve(root, question.after)) : {},
  );
  const dumped = await inCluster(() => dumpedPgs(dumps));
  const { map, models, ...change } = await inAfter(() => changedMap(dumped.map, { ...dumps, ...after }, question));
  const newCapacityOf = (osd: number) => (after.osdDf ?? dumps.osdDf).get(models.get(osd) ?? osd)?.capacityBytes;
  const disks = await inCluster(() => disksOf(dumped, map, dumps.osdDf, newCapacityOf));
  if (inService({ disks }).length === 0)
    throw new UserError('the change leaves no disk in service; accepted: a part of the cluster');
  const pgs = await inAfter(() => remappedPgs(dumped.pgs, dumped.map, map));
  const osdDump = { ...(after.osdDump ?? dumps.osdDump), fsid: dumps.osdDump.fsid };
  const cluster: CephCluster = { map, disks, pgs, limit: question.limit ?? osdDump.backfillfull_ratio };
  return {
    cluster,
    dumped,
    change,
    osdDump,
    hasRealSizes: dumped.pgs.every(({ id }) => dumps.pgDump?.get(id)?.bytes !== undefined),
    notices: dumpNotices(dumps, dumped, cluster),
  };
}
