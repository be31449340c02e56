import { isAbout, type RunRecord } from '../../../sim/record/schema.ts';
import type { Fill } from '../../run/fill.ts';
import { viewOf } from '../../run/view.ts';

/** A disk nears its limit within this share of its capacity. */
const NEAR_LIMIT = 0.1;
/** Stores warn of a disk from this fill on. */
export const NEAR_FULL = 0.85;
/** A disk's peak is worth telling if it lies this far above the final fill. */
export const MIN_NOTABLE_PEAK = 0.02;
const MIN_NEAR_FULL_PEAK = 0.002;

/** The highest fill of a disk in these runs, if it is above {@link NEAR_FULL}. */
export function findNearFullPeak(records: readonly RunRecord[]): number | undefined {
  const peaks = records.map((record) => {
    const { endState, peak, isMeaningful, highest } = viewOf(record).fill;
    // A computed end state says nothing about the way there.
    return endState?.fill ?? Math.max(peak?.fill ?? 0, isMeaningful ? highest : 0);
  });
  const peak = Math.max(0, ...peaks);
  return peak > NEAR_FULL ? peak : undefined;
}

/** Whether a disk with this fill nears its limit, or the user has asked about fill or imported a cluster. */
export function isFillAtIssue(record: RunRecord, share: number): boolean {
  const { answeredBy = [], slo } = record.scenario;
  const { model, fill } = viewOf(record);
  const isAsked = [...answeredBy, ...slo.map(({ figure }) => figure)].some((name) => isAbout(name, 'fill'));
  return isAsked || model?.assumed.listing !== undefined || share >= fill.limit - NEAR_LIMIT;
}

/** The disk with the highest fill in a run. */
export interface FullestDisk {
  /** The disk's name; null if the user's store would fill another disk, or if the peak came during an outage. */
  readonly disk: string | null;
  readonly share: number;
  readonly isEstimate: boolean;
  /** What the store's own rule leaves to chance. */
  readonly range?: { readonly low: number; readonly high: number };
  /** A fill on the way that is notably higher than the first and the last. */
  readonly passingPeak?: NonNullable<Fill['peak']>;
  /** The fill limit that the disk would exceed, if any. The limit's name says whether it is only assumed. */
  readonly over: { readonly limit: number; readonly name: string } | null;
}

/** Undefined if the run's fills mean nothing, or it got stuck with no disk nearly full. */
export function findFullestDisk(record: RunRecord): FullestDisk | undefined {
  const { fill, moves } = viewOf(record);
  const { endState, highest: share, disks } = fill;
  const over = { limit: endState?.limit ?? fill.limit, name: fill.limitName ?? 'the limit' };
  if (endState?.range) {
    const { range, fits } = endState;
    return { disk: null, share: endState.fill, range, isEstimate: true, over: fits ? null : over };
  }
  if (endState?.fits === false) return { disk: endState.disk, share: endState.fill, isEstimate: false, over };
  const nearFull = findNearFullPeak([record]);
  if ((moves.obstacle !== undefined && nearFull === undefined) || !fill.isMeaningful) return undefined;
  const first = Math.max(...disks.map(({ before }) => before ?? 0));
  // A computed end state says nothing about the way there.
  const peak = endState ? undefined : fill.peak;
  // On a disk that is nearly full, every point counts.
  const minRise = nearFull === undefined ? MIN_NOTABLE_PEAK : MIN_NEAR_FULL_PEAK;
  const brokeLimit = record.scenario.slo.some(
    ({ figure, max = Infinity }) => (record.figures[figure]?.onTheWay ?? -Infinity) > max,
  );
  return {
    disk: (fill.isExact ? disks : []).find(({ after }) => after === share)?.name ?? null,
    share,
    ...(peak && (brokeLimit || peak.fill >= Math.max(first, share) + minRise) && { passingPeak: peak }),
    isEstimate: !fill.isExact,
    over: fill.isOverfull ? over : null,
  };
}

/** When a disk first passes the objective on the fullest disk. */
export interface FirstOverLimit {
  readonly atMs: number;
  readonly limit: number;
  /** Null if the user's store would fill another disk. */
  readonly disk: string | null;
  /** The number of seeds of which this is the earliest, if they differ. */
  readonly earliestOf: number | null;
}

/** The earliest of some runs. A computed end state says nothing about the way there, so only its start counts. */
export function findFirstOverLimit(missed: readonly RunRecord[], allSeeds: number): FirstOverLimit | undefined {
  const found = missed.flatMap((record) => {
    const { firstOver, endState, isExact } = viewOf(record).fill;
    if (firstOver === undefined || (endState && firstOver.atMs > 0)) return [];
    return { ...firstOver, disk: firstOver.atMs === 0 || isExact ? firstOver.disk : null };
  });
  const [first] = found.sort((a, b) => a.atMs - b.atMs);
  const isOfAll = found.length === allSeeds && found.every(({ atMs }) => atMs === first?.atMs);
  return first && { ...first, earliestOf: isOfAll ? null : allSeeds };
}
