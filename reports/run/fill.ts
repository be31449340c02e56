import { isRoomAssumed, type LongRunRecord, type PartialRecord, startsOverfull } from '../../sim/record/schema.ts';
import type { Moves } from './moves.ts';

export type Fill = ReturnType<typeof fillOf>;

/** How full a run's disks are, and whether its data fits. Only a long run has the fill of each disk. */
export function fillOf({ longRun, workLeft }: PartialRecord, { hasMoved, isSubstitute, obstacle }: Moves) {
  const run: Partial<LongRunRecord> = longRun ?? {};
  const { disks = [], peak, firstFull, firstOver, endState, addedBytes, assumed } = run;
  const highest = disks.reduce((most, { after }) => Math.max(most, after ?? 0), run.outages?.peakFill ?? 0);
  const limit = assumed?.capacity.noBackfill ?? 1;
  const limitName = assumed?.listing?.limitName;
  const isExact = endState ? !endState.range : !isSubstitute || !hasMoved;
  const endsOverfull = endState ? !endState.fits : limitName !== undefined && hasMoved && highest > limit;
  const isOverfull = endsOverfull || (longRun !== undefined && startsOverfull(longRun));
  // Older records do not say so, but in them a full disk always fails writes.
  const isLasting = firstFull?.isLasting ?? ((run.availabilityAfter?.['availability'] ?? 1) < 1 && highest > limit);
  return {
    disks,
    peak,
    firstFull,
    firstOver,
    endState,
    addedBytes,
    /** The fill of the fullest disk at the end. Under a failure log, the peak during outages counts too. */
    highest,
    /** The fill above which moves avoid a disk, and its name in the user's store. */
    limit,
    limitName,
    /** Whether the fills mean anything. They do not if the run only assumed ample room. */
    isMeaningful: endState !== undefined || (assumed !== undefined && !isRoomAssumed(assumed)),
    /** Whether the fills are those that the user's disks would have, and not just an estimate of their range. */
    isExact,
    /** Whether it is certain on which side of the limit the user's disks would end. */
    isFitCertain: endState?.range ? endState.fits || endState.range.low > endState.limit : isExact,
    /** Whether a disk holds more than it can, or than the user's real store would have moved to it. */
    isOverfull,
    /** Whether a disk refuses writes for good: the data grows, or the run ends with it full. */
    staysFull: firstFull !== undefined && ((addedBytes ?? 0) > 0 || isLasting),
    /** Whether modelled moves got stuck for lack of space, or overfilled a disk. */
    lacksRoom: (obstacle?.kind === 'space' && !endState) || isOverfull,
    /** Whether a repair or a drain finds no room. Where the user's store has its own end state, that decides. */
    isHeld: !endState && (workLeft?.heldBy ?? []).some((setting) => setting.startsWith('capacity.')),
    /** Whether the moves got stuck only because the placement or the rebalancer chose full disks. */
    hasOtherRoom:
      obstacle?.kind === 'space' ? (obstacle.forced?.fill ?? Infinity) <= obstacle.limit : !!workLeft?.hasOtherRoom,
  };
}
