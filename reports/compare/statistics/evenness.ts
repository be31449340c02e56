import { definitionOf, type RunRecord } from '../../../sim/record/schema.ts';
import type { Trials } from './trials.ts';

/**
 * The variants whose evenness of requests was measured over the whole run, since it had too few requests for time
 * buckets. Random variation averages out over a whole run, so such a value would beat a bucketed one without being
 * better.
 */
export interface VariantsMeasuredOverWholeRun {
  readonly variants: readonly string[];
  /** True if other variants were measured in time buckets. */
  readonly isLeftOut: boolean;
}

export function variantsMeasuredOverWholeRun(trials: Trials): VariantsMeasuredOverWholeRun {
  const variants = trials.variants.filter((variant) => trials.ran(variant).some(isEvennessOverWholeRun));
  return { variants, isLeftOut: !isMeasuredAlike(trials.ran(), 'peakToMean') };
}

/** Whether these runs measured a figure in the same way: all in time buckets, or all over the whole run. */
export function isMeasuredAlike(records: readonly RunRecord[], figure: string): boolean {
  return !(
    definitionOf(figure).isWindowed &&
    records.some(isEvennessOverWholeRun) &&
    records.some(isEvennessOverBuckets)
  );
}

/** A figure's label for use outside the verdict. The label says so if evenness was measured over the whole run. */
export function qualifiedFigureLabel(record: RunRecord, figure: string): string {
  const { label = figure, value } = record.figures[figure] ?? {};
  return value != null && definitionOf(figure).isWindowed && isEvennessOverWholeRun(record)
    ? `${label}, over the whole run`
    : label;
}

/**
 * Returns a reader of one figure, which gives null for a record whose value is not comparable with the other trials'.
 */
export function comparableValueReader(trials: Trials, figure: string): (record: RunRecord | null) => number | null {
  const needsBuckets = !isMeasuredAlike(trials.ran(), figure);
  return (record) =>
    record === null || (needsBuckets && isEvennessOverWholeRun(record))
      ? null
      : (record.figures[figure]?.value ?? null);
}

function isEvennessOverWholeRun({ figures }: RunRecord): boolean {
  return figures['peakToMean']?.value != null && figures['worstPeakToMean']?.value === null;
}

function isEvennessOverBuckets({ figures }: RunRecord): boolean {
  return figures['worstPeakToMean']?.value != null;
}
