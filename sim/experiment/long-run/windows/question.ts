import { definitionOf } from '../../../record/schema.ts';
import type { ResolvedVariant } from '../../scenario/loaded-scenario.ts';

/** This module says what a scenario needs of the windows of a long run. */

/** On more disks than this, the windows before and after the moves take a good part of a trial. */
const MAX_DISKS_WITH_UNASKED_WINDOWS = 300;

/** The figures that the scenario names, and that only windows can give. */
export function askedOfWindows({ scenario, judgedBy = [] }: ResolvedVariant): string[] {
  const named = new Set([...Object.keys(scenario.slo), ...(scenario.answeredBy ?? []), ...judgedBy]);
  return [...named].filter((figure) => definitionOf(figure).inLongRun !== 'flows');
}

/** A worst value or a custom count may grow with the time for which it is measured. */
export function asksForTotals(variant: ResolvedVariant): boolean {
  const isWorstValue = (figure: string) => ['worstP99Ms', 'worstPeakToMean'].includes(figure);
  return variant.scenario.figures !== undefined || askedOfWindows(variant).some(isWorstValue);
}

/**
 * Whether the first and the last layout get windows. A comparison ranks its variants by the last, and the bytes between
 * zones are a mean over all layouts.
 */
export function needsBeforeAndAfter(variant: ResolvedVariant): boolean {
  return (
    variant.hasRivals === true ||
    variant.scenario.cluster.data.count <= MAX_DISKS_WITH_UNASKED_WINDOWS ||
    askedOfWindows(variant)
      .map(definitionOf)
      .some(({ span, needs }) => span === 'calm' || needs === 'zones')
  );
}
