import { meanOf } from '../../../sim/base/collections.ts';
import { exp, ln } from '../../../sim/base/math.ts';
import { hasTag, type MoveCause, type RunRecord } from '../../../sim/record/schema.ts';
import { findIncident } from './harm/incident.ts';
import { findTimeLostThresholds, isDisturbed } from './harm/slow-limits.ts';
import { mainOperationOf } from './main-operation.ts';
import { MIN_LARGE_RATIO, TIE_MARGIN } from './margins.ts';
import { hasWaitedToReplaceNode } from './rebalancing.ts';
import { overheadOf } from './space.ts';
import { hasUnequalTraffic, variesAlgorithm, variesPace, variesRebalancing } from './varied-settings.ts';

/** A tail latency is noisy, so only this ratio shows that moves have ended an overload. */
const MIN_RELIEF_RATIO = 2;
/** Below this fill, room is no concern. */
const MIN_NOTABLE_FILL = 0.5;

type Records = readonly RunRecord[];

/**
 * The figures that decide a comparison before harm does, and in which a variant must finish to be fit: those of the
 * scenario's `answeredBy`, or else those that its events call for. `sim/docs/reference/statistics.md` has this table.
 */
export function goalFigures(records: Records): readonly string[] {
  const named = records[0]?.scenario.answeredBy;
  if (named !== undefined) return named;
  const latencyAfter = `${mainOperationOf(records)}P99AfterMs`;
  const { isRelieved, isRepaired, isRearranged, hasOwnLayouts } = eventsOf(records, latencyAfter);
  const table: [hasHappened: boolean, goal: string][] = [
    [isRelieved, latencyAfter],
    [isRepaired && spreadOf(records, read('timeToFullRedundancyMs')) >= MIN_LARGE_RATIO, 'timeToFullRedundancyMs'],
    [(hasOwnLayouts || isRelieved) && hidesFullDisk(records), 'fullestDisk'],
    [hasOwnLayouts, 'ownedPeakToMean'],
    [hasOwnLayouts || isRelieved, 'bytesMoved'],
    [isRepaired, 'timeToFullRedundancyMs'],
    [isRearranged, 'timeToBalanceMs'],
  ];
  return [...new Set(table.flatMap(([hasHappened, goal]) => (hasHappened ? goal : [])))];
}

function eventsOf(records: Records, latencyAfter: string) {
  const isLong = records.some(({ longRun }) => longRun !== undefined);
  const hasNewMembers = records.some(hasChangedMembers);
  const followsHeat = records.some((record) => hasMovedFor('heat', record));
  const hasOwnLayouts = variesAlgorithm(records, 'placement')
    ? !isAboutIncident(records)
    : (hasNewMembers || evensOutData(records)) && (variesAlgorithm(records, 'rebalancer') || endUnequallyEven(records));
  // On an ordinary run's few bytes, the time of the moves says little unless the variants are about them.
  const isTimed = isLong || (hasNewMembers ? hasOwnLayouts || variesRebalancing(records) : variesPace(records));
  const isRepaired = isTimed && records.some(hasRebuiltCopies);
  const hasMovedFreely = followsHeat || (!hasNewMembers && records.some((record) => hasMovedFor('load', record)));
  const endsOverload = hasMovedFreely && spreadOf(records, read(latencyAfter)) >= MIN_RELIEF_RATIO;
  return {
    hasOwnLayouts,
    isRepaired,
    isRearranged: isTimed && hasNewMembers && !isRepaired,
    // An ordinary run shows the relief as less harm.
    isRelieved: isLong && (endsOverload || (followsHeat && !hasNewMembers)),
  };
}

function read(figure: string) {
  return ({ figures }: RunRecord) => (figures[figure]?.atLeast ? Number.NaN : (figures[figure]?.value ?? Number.NaN));
}

/**
 * The typical ratio of the highest value on a seed to the lowest. It ignores which variant is ahead, so choosing a goal
 * by it does not make a false winner more likely.
 */
function spreadOf(records: Records, measure: (record: RunRecord) => number): number {
  const squares = Array.from(Map.groupBy(records, ({ seed }) => seed).values(), (trials) => {
    const values = trials.map(measure).filter((value) => value > 0);
    const gap = ln(Math.max(...values) / Math.min(...values));
    return values.length < 2 ? null : gap * gap;
  });
  return exp(Math.sqrt(meanOf(squares) ?? 0));
}

function hasChangedMembers({ figures }: RunRecord): boolean {
  return figures['bytesMovedOverLeast']?.value != null;
}

function hasMovedFor(cause: MoveCause, { ledger, longRun }: RunRecord): boolean {
  return longRun?.moves?.entries.some((move) => move.cause === cause) ?? ledger.movedBytes[cause] !== undefined;
}

/** Writes during a join or drain, or past a full disk, leave blocks to repair, which is no loss of copies. */
function hasRebuiltCopies(record: RunRecord): boolean {
  if (record.longRun !== undefined) {
    const { firstFull, events } = record.longRun;
    const stopsNode = events.some(({ fault }) => fault !== undefined && hasTag(fault.kind, 'restarts'));
    return Boolean(record.figures['timeToFullRedundancyMs']?.value) && (stopsNode || !firstFull?.isBypassed);
  }
  const isPlanned = hasMovedFor('join', record) || hasMovedFor('drain', record);
  const isLoss = hasWaitedToReplaceNode(record) || !(isPlanned || hasMovedFor('load', record));
  return isLoss && hasMovedFor('repair', record) && read('timeToFullRedundancyMs')(record) > 0;
}

/** Whether a fault harms requests and moves no data. Client harm then decides, even among different placements. */
function isAboutIncident(records: Records): boolean {
  const movesData = (record: RunRecord) => record.longRun || record.ledger.leastBytes || hasWaitedToReplaceNode(record);
  return (
    records.every(isDisturbed) &&
    !records.some(movesData) &&
    findIncident(records, findTimeLostThresholds(records)) !== null
  );
}

/** Whether moves aimed at an even spread of data. */
function evensOutData(records: Records): boolean {
  const followsHeat = (record: RunRecord) => hasMovedFor('heat', record);
  if (records.some(({ longRun }) => longRun !== undefined))
    return records.some((record) => record.figures['bytesMoved']?.value && !followsHeat(record));
  // An ordinary run has no goal for moves that cool a node or relieve a full disk, so evenness must not outrank them.
  const imbalance = ({ figures }: RunRecord) => figures['ownedPeakToMean']?.value ?? Number.MAX_VALUE;
  const [mostEven] = records.toSorted((a, b) => imbalance(a) - imbalance(b));
  return mostEven !== undefined && hasMovedFor('load', mostEven) && !records.some(followsHeat);
}

/** Whether the same data on as many nodes ends more evenly spread under one variant than under another. */
function endUnequallyEven(records: Records): boolean {
  const sizeOf = (record: RunRecord) =>
    [overheadOf(record), record.nodes.filter(({ role }) => role === 'data').length, hasChangedMembers(record)].join();
  const finished = records.filter(({ workLeft }) => workLeft === undefined);
  return (
    new Set(records.map(sizeOf)).size === 1 &&
    !hasUnequalTraffic(records) &&
    spreadOf(finished, read('ownedPeakToMean')) > 1 + TIE_MARGIN / 2
  );
}

/** Data imbalance goes by weight, so it says nothing about room where the weights do not follow the disks' sizes. */
function hidesFullDisk(records: Records): boolean {
  const fillOf = read('fullestDisk');
  const finished = records.filter(({ workLeft }) => workLeft === undefined);
  return (
    finished.some((record) => fillOf(record) >= MIN_NOTABLE_FILL) &&
    spreadOf(finished, (record) => fillOf(record) / read('ownedPeakToMean')(record)) > 1 + TIE_MARGIN
  );
}
