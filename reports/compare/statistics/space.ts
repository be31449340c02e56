import { FIGURES, type RunRecord, readBuiltInFigure } from '../../../sim/record/schema.ts';
import { viewOf } from '../../run/view.ts';
import type { Trials } from './trials.ts';

export const STORAGE_OVERHEAD_FIGURE_NAME = 'storageOverhead';

/** The bytes that each variant stores for a byte of data; undefined if all store the same. */
export function storageOverheadSamples(trials: Trials) {
  if (new Set(trials.ran().map(overheadOf)).size < 2) return undefined;
  return {
    figure: STORAGE_OVERHEAD_FIGURE_NAME,
    about: FIGURES[STORAGE_OVERHEAD_FIGURE_NAME],
    valuesOf: (variant: string) => trials.of(variant).map((record) => record && overheadOf(record)),
    isLowerBound: () => false,
  };
}

/** A run's storage overhead. Only erasure-coded scenarios record it; otherwise it is the copies at the end. */
export function overheadOf(record: RunRecord): number {
  const copies = viewOf(record).copies?.mean ?? record.scenario.replication;
  return readBuiltInFigure(record, STORAGE_OVERHEAD_FIGURE_NAME)?.value ?? copies;
}
