import type { RunRecord } from '../../sim/record/schema.ts';
import { formatSome, shorten } from './format.ts';
import type { Trials } from './trials.ts';

/**
 * These figures are means over time buckets. A run with too few requests per node measures them over its whole time instead. Chance evens
 * out there, so such a value would beat one from buckets without being better.
 */
const FIGURES: readonly string[] = ['peakToMean', 'randomPeakToMean', 'cov'];

/** The variants whose evenness of requests was measured over the whole run. */
export interface WholeRunEvenness {
  readonly variants: readonly string[];
  /** True if other variants were measured in time buckets. */
  readonly isLeftOut: boolean;
}

export function wholeRunEvenness(trials: Trials): WholeRunEvenness {
  const variants = trials.variants.filter((variant) => trials.ran(variant).some(isOverWholeRun));
  return { variants, isLeftOut: variants.length > 0 && trials.ran().some(isOverBuckets) };
}

/** Reads a figure from a record; null if it cannot be compared with that of the other trials. */
export function comparableValues(trials: Trials, figure: string): (record: RunRecord | null) => number | null {
  const needsBuckets = FIGURES.includes(figure) && wholeRunEvenness(trials).isLeftOut;
  return (record) =>
    record === null || (needsBuckets && isOverWholeRun(record)) ? null : (record.figures[figure]?.value ?? null);
}

interface Shown {
  readonly wholeRunEvenness: WholeRunEvenness;
  readonly rows: readonly { readonly figure: string; readonly headline: number | null }[];
  readonly slos: readonly { readonly figure: string }[];
}

export function describeWholeRunEvenness({ wholeRunEvenness: { variants, isLeftOut }, rows, slos }: Shown): string[] {
  if (isLeftOut) {
    const names = formatSome(variants.map((name) => shorten(name)));
    const objective = slos.some(({ figure }) => FIGURES.includes(figure))
      ? '; the objective is judged by that value, so it is easier to meet there'
      : '';
    return [
      `The evenness of requests is not compared for ${names}: time buckets have too few requests per node, and a value over the whole run is lower${objective}; try a higher rate`,
    ];
  }
  const isHeadline = rows.some(({ figure, headline }) => headline !== null && FIGURES.includes(figure));
  return isHeadline && variants.length > 0
    ? ['The evenness of requests is measured over the whole run, since time buckets have too few requests per node']
    : [];
}

function isOverWholeRun({ figures }: RunRecord): boolean {
  return figures['peakToMean']?.value != null && figures['worstPeakToMean']?.value === null;
}

function isOverBuckets({ figures }: RunRecord): boolean {
  return figures['worstPeakToMean']?.value != null;
}
