import { isRoomAssumed, type LongRunRecord, type PartialRecord, startsOverfull } from '../../sim/record/schema.ts';
import { movesOf } from './moves.ts';

/** How full a run's disks are, and whether its data fits. Only a long run has the fill of each disk. */
export interface Fill
  extends Pick<LongRunRecord, 'disks' | 'peak' | 'firstFull' | 'firstOver' | 'endState' | 'addedBytes'> {
  /** The fill of the fullest disk at the end. Under a failure log, the peak during outages counts too. */
  readonly highest: number;
  /** The fill above which moves avoid a disk, and its name in the user's store. */
  readonly limit: number;
  readonly limitName?: string | undefined;
  /** Whether the fills mean anything. They do not if the run only assumed ample room. */
  readonly isMeaningful?: boolean;
  /** Whether the fills are those that the user's disks would have, and not just an estimate of their range. */
  readonly isExact?: boolean;
  /** Whether it is certain on which side of the limit the user's disks would end. */
  readonly isFitCertain?: boolean;
  /** Whether a disk holds more than it can, or than the user's real store would have moved to it. */
  readonly isOverfull?: boolean;
  /** Whether a disk refuses writes for good: the data grows, or the run ends with it full. */
  readonly staysFull?: boolean;
  /** Whether modelled moves got stuck for lack of space, or overfilled a disk. */
  readonly lacksRoom?: boolean;
  /** Whether a repair or a drain finds no room. Where the user's store has its own end state, that decides. */
  readonly isHeld: boolean;
  /** Whether the moves got stuck only because the placement or the rebalancer chose full disks. */
  readonly hasOtherRoom: boolean;
}

export function fillOf(record: PartialRecord): Fill {
  const { longRun, workLeft } = record;
  const isHeld = !longRun?.endState && (workLeft?.heldBy ?? []).some((limit) => limit.startsWith('capacity.'));
  if (!longRun) return { disks: [], highest: 0, limit: 1, isHeld, hasOtherRoom: workLeft?.hasOtherRoom === true };
  const { disks, peak, firstFull, firstOver, endState, addedBytes, outages, obstacle, assumed } = longRun;
  const { hasMoved, isSubstitute } = movesOf(record);
  const highest = disks.reduce((most, { after }) => Math.max(most, after ?? 0), outages?.peakFill ?? 0);
  const limit = assumed.capacity.noBackfill;
  const limitName = assumed.listing?.limitName;
  const isExact = endState ? !endState.range : !isSubstitute || !hasMoved;
  const isOverfull =
    startsOverfull(longRun) || (endState ? !endState.fits : limitName !== undefined && hasMoved && highest > limit);
  // Older records do not say so, but in them a full disk always fails writes.
  const isLasting = firstFull?.isLasting ?? ((longRun.availabilityAfter?.['availability'] ?? 1) < 1 && highest > limit);
  return {
    disks,
    peak,
    firstFull,
    firstOver,
    endState,
    addedBytes,
    highest,
    limit,
    limitName,
    isMeaningful: endState !== undefined || !isRoomAssumed(assumed),
    isExact,
    isFitCertain: endState?.range ? endState.fits || endState.range.low > endState.limit : isExact,
    isOverfull,
    staysFull: firstFull !== undefined && ((addedBytes ?? 0) > 0 || isLasting),
    lacksRoom: (obstacle?.kind === 'space' && !endState) || isOverfull,
    isHeld,
    hasOtherRoom: obstacle?.kind === 'space' && (obstacle.forced?.fill ?? Infinity) <= obstacle.limit,
  };
}
