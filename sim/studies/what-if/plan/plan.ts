import { notice } from '../../../notices/notice.ts';
import { isAtLeast } from '../../../topology/ceph/osd-map/osd-map.ts';
import type { CephCluster } from '../pgs/cluster.ts';
import { Fills } from '../pgs/fills.ts';
import type { LoadedCluster } from '../pgs/load.ts';
import { allMoves, type PgMove } from '../pgs/moves.ts';
import type { WhatIfQuestion } from '../question.ts';
import { countNotices, type Plan, totalsOf } from '../result.ts';
import { balanceCluster } from './balance.ts';
import { capacitiesOf } from './capacity.ts';
import { canMoveSingly, orderedMoves } from './move-order.ts';
import { scopeOf } from './scope.ts';
import { upmapScripts } from './scripts.ts';

const MAX_CURVE_POINTS = 400;

/** Plans upmap entries that balance the cluster, on top of the other changes. @throws UserError */
export function planBalance(loaded: LoadedCluster, question: WhatIfQuestion) {
  const { cluster: changed, osdDump } = loaded;
  const scope = scopeOf(loaded, question);
  const cluster = balanceCluster(changed, scope);
  const moves = orderedMoves(cluster);
  const unplanned = allMoves(changed);
  const turns = new Map(moves.map(({ pg }, turn) => [pg, turn]));
  const remapped = cluster.pgs
    .filter((pg, i) => pg !== changed.pgs[i])
    .sort((a, b) => (turns.get(a) ?? -1) - (turns.get(b) ?? -1));
  const fills = new Fills(cluster, moves);
  const fillsWithout = new Fills(changed, unplanned);
  const capacities = capacitiesOf(cluster, fills, osdDump.full_ratio);
  const capacitiesWithout = capacitiesOf(changed, fillsWithout, osdDump.full_ratio);
  const plan: Plan = {
    goalPercent: scope.goal === undefined ? null : 100 * scope.goal,
    reachedPercent: 100 * fills.peak(scope.disks),
    upmapEntries: remapped.length,
    without: { bytesToMove: totalsOf(unplanned).bytesToMove, fullestPercent: 100 * fillsWithout.peak() },
    pools: cluster.map.pools.flatMap(({ id, name }) => {
      const before = capacitiesWithout.get(id);
      const after = capacities.get(id);
      return before && after ? { name, before, after } : [];
    }),
    commands: commandsAroundScripts(loaded),
    curve: peakFillCurve(cluster, moves),
  };
  const notices = [
    ...countNotices('unordered', 'detail', cluster.pgs.filter((pg) => !canMoveSingly(pg, cluster.disks)).length),
    ...(remapped.length > 0 && osdDump.fsid === undefined ? [notice('no-fsid', 'decisive', {})] : []),
  ];
  return {
    cluster,
    moves,
    plan,
    notices,
    scripts: remapped.length > 0 ? upmapScripts(loaded, cluster, remapped) : {},
  };
}

function commandsAroundScripts({ osdDump, change }: LoadedCluster): Plan['commands'] {
  const pause = change.commands.length > 0 && !osdDump.flags.includes('nobackfill');
  return {
    before: [
      'ceph balancer off',
      ...(isAtLeast(osdDump.require_min_compat_client, 'luminous')
        ? []
        : ['ceph osd set-require-min-compat-client luminous']),
      ...(pause ? ['ceph osd set nobackfill'] : []),
      ...change.commands,
    ],
    after: pause ? ['ceph osd unset nobackfill'] : [],
    beforeUndo: change.waysBack,
  };
}

function peakFillCurve(cluster: CephCluster, moves: readonly PgMove[]): Plan['curve'] {
  const fills = new Fills(cluster);
  const stride = Math.ceil(moves.length / MAX_CURVE_POINTS);
  const curve = [{ bytes: 0, percent: 100 * fills.peak() }];
  let bytes = 0;
  for (const [i, move] of moves.entries()) {
    fills.apply(move);
    bytes += move.bytes;
    if ((moves.length - 1 - i) % stride === 0) curve.push({ bytes, percent: 100 * fills.peak() });
  }
  return curve;
}
