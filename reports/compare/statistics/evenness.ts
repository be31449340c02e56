import type { RunRecord } from '../../../sim/record/schema.ts';
import type { Trials } from './trials.ts';

/**
 * These figures come from time buckets. A run with too few requests per node measures them over its whole time, or not
 * at all. Chance evens out there, so such a value would beat one from buckets without being better.
 */
export const EVENNESS_FIGURES: readonly string[] = ['peakToMean', 'worstPeakToMean', 'randomPeakToMean', 'cov'];

/** The variants whose evenness of requests was measured over the whole run. */
export interface WholeRunEvenness {
  readonly variants: readonly string[];
  /** True if other variants were measured in time buckets. */
  readonly isLeftOut: boolean;
}

export function wholeRunEvenness(trials: Trials): WholeRunEvenness {
  const variants = trials.variants.filter((variant) => trials.ran(variant).some(isEvennessOverWholeRun));
  return { variants, isLeftOut: !isMeasuredAlike(trials.ran(), 'peakToMean') };
}

/** Whether these runs measured a figure in the same way. */
export function isMeasuredAlike(records: readonly RunRecord[], figure: string): boolean {
  return !(
    EVENNESS_FIGURES.includes(figure) &&
    records.some(isEvennessOverWholeRun) &&
    records.some(isEvennessOverBuckets)
  );
}

/** The label of a figure that stands without the verdict. */
export function figureLabel(record: RunRecord, figure: string): string {
  const { label = figure, value } = record.figures[figure] ?? {};
  return value != null && EVENNESS_FIGURES.includes(figure) && isEvennessOverWholeRun(record)
    ? `${label}, over the whole run`
    : label;
}

/** Reads a figure from a record; null if it cannot be compared with that of the other trials. */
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
