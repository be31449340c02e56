import { type OnStage, type Question, ratesOf } from '../question.ts';
import { type DiskFill, fitOf, type Plan, totalsOf, type Warning, type WhatIf } from '../result.ts';
import { playBackfill } from './backfill.ts';
import { balanced } from './balance.ts';
import type { Cluster } from './cluster.ts';
import { Fills } from './fills.ts';
import { loadCluster } from './load.ts';
import { canMoveSingly, orderedMoves } from './move-order.ts';
import { allMoves, healthOf, type Move } from './moves.ts';
import { sceneOf } from './scene.ts';
import { type Remap, upmapScripts } from './scripts.ts';

const MAX_CURVE_POINTS = 400;

/** Answers the question for a folder of Ceph's dumps. @throws UserError */
export async function assessCeph(question: Question, root: string, onStage: OnStage) {
  await onStage('mapping the PGs');
  const { cluster: changed, epoch, hasRealSizes, warnings } = await loadCluster(question, root);
  const { balance, drain, lose, reweight, add, after } = question;
  if (balance) await onStage('planning');
  const planned = balance ? planFor(changed, balance === true ? undefined : balance) : undefined;
  const { cluster, moves } = planned ?? { cluster: changed, moves: allMoves(changed) };
  await onStage('timing the backfill');
  const rates = ratesOf(question);
  const [fast, slow] = [rates.fast, rates.slow].map((each) => playBackfill(moves, cluster.disks, each));
  const [disks, health] = [fillsAfter(cluster, moves), healthOf(cluster)];
  const result: WhatIf = {
    placement: 'ceph',
    ...totalsOf(moves),
    ...fitOf(disks, 100 * cluster.limit, health),
    pools: cluster.map.pools.map((pool) => ({
      name: pool.name,
      ...totalsOf(moves.filter(({ pg }) => pg.pool === pool)),
    })),
    health,
    duration: fast && slow ? { fast: fast.duration, slow: slow.duration } : null,
    plan: planned?.plan ?? null,
    hasRealSizes,
    warnings: [...warnings, ...outcomeWarnings(cluster, question, slow?.duration.bottleneck.name)],
    disks,
    moves: moves.map(({ pg, from, to, bytes }) => ({ partition: pg.id, from: from?.name ?? null, to: to.name, bytes })),
  };
  const followsChange = [drain, lose, reweight, add, after].some((change) => change !== undefined);
  return {
    result,
    scripts: planned?.remaps.length ? upmapScripts(planned.remaps, epoch, followsChange) : {},
    scene: () => sceneOf(cluster, moves, rates.fast),
  };
}

function planFor(changed: Cluster, goal: number | undefined) {
  const cluster = balanced(changed, goal);
  const [moves, unplanned] = [orderedMoves(cluster), allMoves(changed)];
  const turns = new Map(moves.map(({ pg }, turn) => [pg, turn]));
  const remaps = changed.pgs
    .map((old, i): Remap => [old, cluster.pgs[i] ?? old])
    .filter(([old, planned]) => old !== planned)
    .sort(([, a], [, b]) => (turns.get(a) ?? -1) - (turns.get(b) ?? -1));
  const plan: Plan = {
    goalPercent: goal === undefined ? null : 100 * goal,
    upmapEntries: remaps.length,
    without: {
      bytesToMove: totalsOf(unplanned).bytesToMove,
      fullestPercent: 100 * new Fills(changed, unplanned).peak(),
    },
    curve: curveOf(cluster, moves),
  };
  return { cluster, moves, remaps, plan };
}

function curveOf(cluster: Cluster, moves: readonly Move[]): Plan['curve'] {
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

function fillsAfter(cluster: Cluster, moves: readonly Move[]): readonly DiskFill[] {
  const fills = new Fills(cluster, moves);
  return Array.from(cluster.disks.values(), (disk) => {
    const { name, host, group, capacityBytes, usedBytes, isIn } = disk;
    const percentBefore = capacityBytes === 0 ? 0 : 100 * (usedBytes / capacityBytes);
    return { name, host, group, capacityBytes, isIn, percentBefore, percent: 100 * fills.of(disk) };
  });
}

function outcomeWarnings({ map, pgs, disks }: Cluster, question: Question, bottleneck: string | undefined) {
  const warnings: Warning[] = [];
  const down = [...map.osds.values()].filter(({ isUp, reweight }) => !isUp && reweight > 0);
  if (down.length > 0) warnings.push({ kind: 'down', count: down.length });
  const unordered = question.balance ? pgs.filter((pg) => !canMoveSingly(pg, disks)) : [];
  if (unordered.length > 0) warnings.push({ kind: 'unordered', count: unordered.length });
  const busiest = [...disks.values()].find(({ name }) => name === bottleneck);
  if (busiest && /ssd|nvme/i.test(busiest.deviceClass) && !question.backfillRate)
    warnings.push({ kind: 'not-hdd', disk: busiest.name });
  return warnings;
}
