import type { RunRecord } from '../../../../sim/record/schema.ts';
import { viewOf } from '../../../run/view.ts';
import { isThrottledByLatency, type MoveTimePart, meanMoveTimeBreakdown, totalMs } from '../../statistics/move-time.ts';
import type { LargestMoveTimePart } from './time-labels.ts';

/** @param parts - The time breakdown of one repair, to use in place of that of all the run's moves. */
export function findLargestMoveTimePart(
  record: RunRecord,
  parts?: readonly MoveTimePart[],
): LargestMoveTimePart | undefined {
  const { bounds, largerPlans, isSubstitute, obstacle, restless } = viewOf(record).moves;
  // Stuck or endless moves have no duration to break down, and a failure log has many separate ones.
  if (obstacle ?? restless ?? viewOf(record).model?.outages) return undefined;
  const time = meanMoveTimeBreakdown([record]);
  const all = parts ?? time?.parts ?? [];
  const [part] = all;
  const detectsDeadDisk = part?.by === 'downAfterMs' && record.faults.some(({ kind }) => kind === 'read-errors');
  const bound = bounds.find(({ by, why }) => by === part?.by && why !== undefined);
  const disk = limitingDiskOf(record);
  return (
    part && {
      part,
      share: part.ms / totalMs(all),
      ...(bound && { device: { ...bound, isNamed: bound.why === 'slow' || !isSubstitute } }),
      ...(part.by === 'disk' && disk !== undefined && { disk }),
      ...(largerPlans && { largerPlans }),
      ...(detectsDeadDisk && { detectsDeadDisk }),
      isThrottled: isThrottledByLatency(time),
    }
  );
}

/** The user's name for the disk that limits the largest step of an ordinary trial. */
function limitingDiskOf(record: RunRecord): string | undefined {
  const { moveSteps = [], nodes } = record;
  const [{ limit } = {}] = moveSteps.toSorted((a, b) => b.bytes - a.bytes);
  const node = limit?.by === 'disk' && !viewOf(record).model ? nodes.find(({ id }) => id === limit.where) : undefined;
  return node?.name ?? node?.id;
}
