import { builtInFigure, FIGURES, type RunRecord } from '../../../sim/record/schema.ts';
import type { Trials } from './trials.ts';

export const SPACE = 'storageOverhead';

/** The bytes that each variant stores for a byte of data; undefined if all store the same. */
export function spaceOf(trials: Trials) {
  if (new Set(trials.ran().map(overheadOf)).size < 2) return undefined;
  return {
    figure: SPACE,
    about: FIGURES[SPACE],
    valuesOf: (variant: string) => trials.of(variant).map((record) => record && overheadOf(record)),
    isLowerBound: () => false,
  };
}

/** Only a scenario that names a code records the figure. */
function overheadOf(record: RunRecord): number {
  return builtInFigure(record, SPACE)?.value ?? record.scenario.replication;
}
