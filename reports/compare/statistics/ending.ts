import type { Omission } from '../../../sim/notices/record.ts';
import { isSlowdown, type RunRecord } from '../../../sim/record/schema.ts';
import { viewOf } from '../../run/view.ts';
import { lacksHosts } from './crowding.ts';
import { isFillAtIssue } from './fill.ts';

/** What a long run leaves out, and would go on changing the cluster after its end. */
const LATER_CHANGES: readonly Omission['what'][] = ['unknown-growth', 'late-phases', 'full-disk', 'overload'];

/** The way in which a run ends badly. `isSure` means that every seed ends so, and the disk fills are no estimate. */
export interface BadEnding {
  readonly kind: 'lost' | 'misfit' | 'own-misfit' | 'misplaced' | 'too-few-hosts' | 'full' | 'throttled' | 'stuck';
  readonly isSure: boolean;
}

function lostPartitionsOf({ figures }: RunRecord): number {
  return figures['lostPartitions']?.value ?? 0;
}

/** @param seeds - The variant's runs on all seeds. The first argument is the worst of them. */
export function findBadEnding(record: RunRecord, seeds: readonly RunRecord[]): BadEnding | undefined {
  const { fill, moves } = viewOf(record);
  const { endState, isFitCertain } = fill;
  const runs = seeds.map(viewOf);
  const allLackRoom = runs.every((run) => run.fill.lacksRoom);
  if (lostPartitionsOf(record)) return { kind: 'lost', isSure: seeds.every(lostPartitionsOf) };
  // Without growth, that the data does not fit is the reason for a full disk.
  if (fill.staysFull && (fill.addedBytes || !fill.lacksRoom))
    return { kind: 'full', isSure: runs.every((run) => run.fill.staysFull) };
  // A computed end state holds for this run's faults, whichever disks fail on other seeds.
  if (endState?.isUnplaced || endState?.fits === false)
    return { kind: 'misfit', isSure: endState.isUnplaced || isFitCertain };
  if (moves.obstacle?.kind === 'space')
    return { kind: endState ? 'own-misfit' : fill.hasOtherRoom ? 'misplaced' : 'misfit', isSure: allLackRoom };
  if (moves.obstacle !== undefined)
    return {
      kind: moves.obstacle.kind === 'latency' ? 'throttled' : 'stuck',
      isSure: runs.every((run) => run.moves.obstacle),
    };
  if (runs.some((run) => run.fill.isOverfull)) return { kind: 'misfit', isSure: isFitCertain && allLackRoom };
  return seeds.some(lacksHosts) ? { kind: 'too-few-hosts', isSure: seeds.every(lacksHosts) } : undefined;
}

/** How a run fails to keep its data: some is lost, the disks lack room, or the hosts are too few for the copies. */
export type DataFailure = 'lost' | 'no-room' | 'too-few-hosts';

/** An objective on lost partitions says how many may be lost, so it decides about a loss. */
export function findDataFailure(record: RunRecord): DataFailure | undefined {
  const { kind } = findBadEnding(record, [record]) ?? {};
  if (kind === 'lost') return record.scenario.slo.some(({ figure }) => figure === 'lostPartitions') ? undefined : kind;
  if (kind === 'misfit' || kind === 'misplaced' || viewOf(record).fill.isHeld) return 'no-room';
  return lacksHosts(record) ? 'too-few-hosts' : undefined;
}

/**
 * Picks the long run that the answer describes, since the disks that a fault hits and fills differ by seed. That run is
 * the worst seed of the first listed variant that moves data. If no seed loses data or gets stuck, the worst seed is
 * the one with the fullest disk, as in what-if.
 */
export function pickWorstRun(records: readonly RunRecord[], variants: readonly string[]): RunRecord | undefined {
  const badness = (record: RunRecord) => {
    const { fill, moves, model } = viewOf(record);
    return [
      lostPartitionsOf(record),
      -((fill.staysFull ? fill.firstFull?.atMs : undefined) ?? Number.MAX_SAFE_INTEGER),
      Number(moves.obstacle !== undefined),
      // `closestCall` is absent if no partition ever lacked a shard.
      -(model?.outages?.closestCall?.shardsLeft ?? Number.MAX_SAFE_INTEGER),
      Number(fill.isOverfull),
      fill.highest,
      (model?.outages && record.figures['underReplicatedSeconds']?.value) || 0,
      model?.endMs ?? 0,
      -record.seed,
    ];
  };
  const worstFirst = records
    .filter((record) => viewOf(record).model)
    .map((record) => ({ record, ranks: badness(record) }))
    .sort((a, b) => b.ranks.map((rank, i) => rank - (a.ranks[i] ?? 0)).find(Boolean) ?? 0);
  const worst = variants.flatMap((name) => worstFirst.find(({ record }) => record.variant.name === name)?.record ?? []);
  return worst.find((record) => viewOf(record).moves.hasMoved) ?? worst[0];
}

/** Whether a longer run would change nothing: the data keeps its size, no moves go on, and no event is left out. */
export function endsInFinalState(record: RunRecord): boolean {
  const { fill, moves } = viewOf(record);
  const isMoving = moves.restless || moves.obstacle?.kind === 'endless' || moves.obstacle?.kind === 'latency';
  const omits = record.notices?.some((each) => each.kind === 'not-played' && LATER_CHANGES.includes(each.facts.what));
  return !fill.addedBytes && !isMoving && !omits;
}

/** Whether anything happens to a run's data: it moves, changes its size, or lacks a copy. */
export function concernsData(record: RunRecord): boolean {
  const { events, fill, moves, model } = viewOf(record);
  // If a hot key or another phase of the traffic is the subject, inserts may only fill disks with ample room.
  const hasPhase = record.scenario.trafficPhases?.length || model?.load?.hotKeyPerS.some((perS) => perS > 0);
  return Boolean(
    events.some(({ kind }) => kind !== '' && !isSlowdown(kind)) ||
      moves.hasMoved ||
      moves.obstacle ||
      (fill.addedBytes && (!hasPhase || isFillAtIssue(record, fill.highest))) ||
      fill.firstFull ||
      record.figures['timeToFullRedundancyMs']?.value,
  );
}

/** The users' data that one more failure would have lost, on the seed with the most. */
export interface LastCopy {
  readonly bytes: number;
  /** Null if the run ends so. */
  readonly forMs: number | null;
  readonly isCoded: boolean;
}

/** Finds the data that a second failure left with no copy or shard to spare. */
export function findLastCopy(seeds: readonly RunRecord[]): LastCopy | undefined {
  const models = seeds.flatMap((record) => viewOf(record).model ?? []);
  const found = models.flatMap(({ closestCall, assumed }) => {
    const isCoded = assumed.code.includes('+');
    const needed = isCoded ? Number.parseInt(assumed.code, 10) : 1;
    if (closestCall?.shardsLeft !== needed) return [];
    return {
      bytes: (closestCall.replicaBytes ?? closestCall.partitions * assumed.replicaBytes) * needed,
      forMs: closestCall.isLasting ? null : closestCall.forMs,
      isCoded,
    };
  });
  return found.sort((a, b) => b.bytes - a.bytes)[0];
}
