import { type Notice, notice } from '../../../notices/notice.ts';
import { withoutWeight } from '../../../topology/ceph/osd-map/edits.ts';
import { isAtLeast } from '../../../topology/ceph/osd-map/osd-map.ts';
import { withEntriesOf } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import { withGrowthForecast } from '../growth.ts';
import { type CephCluster, remappedPgs } from '../pgs/cluster.ts';
import { type LoadedCluster, loadCluster } from '../pgs/load.ts';
import { allMoves, alreadyHoldsShard, isLost, isTooFull } from '../pgs/moves.ts';
import { outcomeOf } from '../pgs/outcome.ts';
import { countBlockedPgs } from '../pgs/room.ts';
import { osdsOf } from '../pgs/targets.ts';
import { balanceCluster } from '../plan/balance.ts';
import { planBalance } from '../plan/plan.ts';
import { scopeOf } from '../plan/scope.ts';
import { type OnStage, ratesOf, throttledProgress, type WhatIfQuestion } from '../question.ts';
import { countNotices, type Duration, totalsOf, type WhatIf } from '../result.ts';
import { playBackfill } from './backfill.ts';
import { guardNoticesFor } from './guard.ts';
import { latencySceneOf } from './scene.ts';
import { settleCeph } from './settle.ts';

const PAUSING_FLAGS = ['nobackfill', 'norebalance', 'norecover'];

/** Answers a what-if question for a folder of Ceph dumps. @throws UserError */
export async function assessCeph(question: WhatIfQuestion, root: string, onStage: OnStage) {
  await onStage('mapping the PGs');
  const loaded = await loadCluster(question, root);
  if (question.balance) await onStage('planning');
  const planned = question.balance ? planBalance(loaded, question) : undefined;
  const { cluster, moves } = planned ?? { cluster: loaded.cluster, moves: allMoves(loaded.cluster) };
  await onStage('timing the backfill');
  const rates = ratesOf(question);
  const [fast, slow] = [rates.fast, rates.slow].map((each) => playBackfill(moves, cluster.disks, each)?.duration);
  const { disks, ...outcome } = outcomeOf(cluster, moves);
  const mayHelp = !planned && outcome.disksOverLimit > 0 && outcome.bytesMissing === 0 && outcome.health.unplaced === 0;
  if (mayHelp) await onStage('trying a plan');
  const result: WhatIf = {
    placement: 'ceph',
    ...outcome,
    pools: cluster.map.pools.map((pool) => ({
      name: pool.name,
      ...totalsOf(moves.filter(({ pg }) => pg.pool === pool)),
    })),
    duration: fast && slow ? { fast, slow } : null,
    underWay: pendingBackfillTotals(loaded),
    ...(question.drain && { secondWave: movesAfterLaterRemoval(cluster, question.drain) }),
    ...(mayHelp && { balanceFits: outcomeOf(balanceCluster(cluster, scopeOf(loaded, question))).fits }),
    plan: planned?.plan ?? null,
    hasRealSizes: loaded.hasRealSizes,
    notices: [
      ...loaded.notices,
      ...countNotices('blocked', 'decisive', outcome.fits ? countBlockedPgs(cluster, moves, loaded.dumped.pgs) : 0),
      ...(slow ? durationNotices(loaded, question, slow) : []),
      ...(planned?.notices ?? []),
      ...(question.lose ? guardNoticesFor(cluster, [[]]) : []),
    ],
    disks,
    moves: moves.map(({ pg, from, to, bytes }) => ({ partition: pg.id, from: from?.name ?? null, to: to.name, bytes })),
  };
  const settle = async (part: WhatIfQuestion) => {
    const stage = 'losing each host';
    await onStage(stage);
    const moving = part === question ? cluster : (await loadCluster(part, root)).cluster;
    return settleCeph(moving, throttledProgress(stage, onStage));
  };
  const grown = question.growth ? await withGrowthForecast(result, question, question.growth, settle) : result;
  return { result: grown, scripts: planned?.scripts ?? {}, scene: () => latencySceneOf(cluster, moves, rates.fast) };
}

function pendingBackfillTotals({ dumped: { pgs, map } }: LoadedCluster) {
  const pending = pgs
    .filter(({ before }) => before.length > 0)
    .flatMap((pg) =>
      pg.osds
        .filter((osd, position) => map.osds.get(osd)?.isUp && !alreadyHoldsShard(pg, position, osd))
        .map(() => ({ bytes: pg.shardBytes })),
    );
  return { ...totalsOf(pending), tooFull: pgs.filter(isTooFull).length };
}

/**
 * The data that moves when drained disks are later removed. They keep their CRUSH weight until then, so removal lowers
 * their host's weight, and shards move again.
 */
function movesAfterLaterRemoval(cluster: CephCluster, drain: readonly string[]) {
  const drained = withEntriesOf(cluster.map, cluster.pgs);
  const map = withoutWeight(
    drained,
    drain.flatMap((target) => osdsOf(drained, '--drain', target)),
  );
  const settled = cluster.pgs.filter((pg) => !isLost(pg, cluster.disks)).map((pg) => ({ ...pg, before: pg.osds }));
  return totalsOf(allMoves({ ...cluster, map, pgs: remappedPgs(settled, drained, map) }));
}

function durationNotices({ cluster, osdDump }: LoadedCluster, question: WhatIfQuestion, { bottleneck }: Duration) {
  const notices: Notice[] = [];
  const flags = PAUSING_FLAGS.filter((flag) => osdDump.flags.includes(flag));
  if (flags.length > 0) notices.push(notice('paused', 'decisive', { flags }));
  if (isAtLeast(osdDump.require_osd_release, 'quincy'))
    notices.push(notice('mclock', question.backfillRate ? 'detail' : 'decisive', {}));
  const busiest = [...cluster.disks.values()].find(({ name }) => name === bottleneck?.name);
  if (busiest && /ssd|nvme/i.test(busiest.deviceClass) && !question.backfillRate)
    notices.push(notice('not-hdd', 'decisive', { disk: busiest.name }));
  return notices;
}
