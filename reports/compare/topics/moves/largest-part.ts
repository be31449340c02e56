import { usesSubstitutePlacement } from '../../statistics/long-runs.ts';
import { isThrottledByLatency, type MoveTimePart, meanMoveTimeBreakdown } from '../../statistics/move-time.ts';
import type { DecidedComparison } from '../topic.ts';
import type { LargestMoveTimePart } from './time-labels.ts';

/** @param parts - The time breakdown of one repair, to use in place of that of all the variant's moves. */
export function findLargestMoveTimePart(
  variant: string,
  { records, scorecard, featuredLongRun }: DecidedComparison,
  parts?: readonly MoveTimePart[],
): LargestMoveTimePart | undefined {
  const timeOf = (name: string) => meanMoveTimeBreakdown(records.filter((record) => record.variant.name === name));
  const part = (parts ?? timeOf(variant)?.parts)?.[0];
  const throttled = scorecard.variants.filter((name) => isThrottledByLatency(timeOf(name)));
  const faults = records.flatMap((record) => (record.variant.name === variant ? record.faults : []));
  const detectsDeadDisk = part?.by === 'downAfterMs' && faults.some(({ kind }) => kind === 'read-errors');
  const run = featuredLongRun?.variant.name === variant ? featuredLongRun.longRun : undefined;
  const bound = run?.bounds.find(({ by, why }) => by === part?.by && why !== undefined);
  return (
    part && {
      part,
      ...(run && bound && { device: { ...bound, isNamed: bound.why === 'slow' || !usesSubstitutePlacement(run) } }),
      ...(detectsDeadDisk && { detectsDeadDisk }),
      throttled: scorecard.variants.length === 1 && throttled.length === 1 ? null : throttled,
    }
  );
}
