import { usesSubstitutePlacement } from '../../statistics/long-runs.ts';
import { isThrottledByLatency, type MoveTimePart, meanMoveTimeBreakdown, totalMs } from '../../statistics/move-time.ts';
import type { DecidedComparison } from '../topic.ts';
import type { LargestMoveTimePart } from './time-labels.ts';

/** @param parts - The time breakdown of one repair, to use in place of that of all the variant's moves. */
export function findLargestMoveTimePart(
  variant: string,
  { records, featuredLongRun }: DecidedComparison,
  parts?: readonly MoveTimePart[],
): LargestMoveTimePart | undefined {
  const time = meanMoveTimeBreakdown(records.filter((record) => record.variant.name === variant));
  const all = parts ?? time?.parts ?? [];
  const [part] = all;
  const faults = records.flatMap((record) => (record.variant.name === variant ? record.faults : []));
  const detectsDeadDisk = part?.by === 'downAfterMs' && faults.some(({ kind }) => kind === 'read-errors');
  const run = featuredLongRun?.variant.name === variant ? featuredLongRun.longRun : undefined;
  const bound = run?.bounds.find(({ by, why }) => by === part?.by && why !== undefined);
  return (
    part && {
      part,
      share: part.ms / totalMs(all),
      ...(run && bound && { device: { ...bound, isNamed: bound.why === 'slow' || !usesSubstitutePlacement(run) } }),
      ...(detectsDeadDisk && { detectsDeadDisk }),
      isThrottled: isThrottledByLatency(time),
    }
  );
}
