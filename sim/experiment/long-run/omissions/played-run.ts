import type { LongRunIncident, RunRecord } from '../../../record/schema.ts';
import type { Trial } from '../../trial-input.ts';
import type { LongRunInput } from '../input.ts';
import type { LongRun } from '../long-run.ts';
import type { RunWindows } from '../windows/measurements.ts';

/** A long run that has ended, with the figures of its record. */
export interface PlayedRun {
  readonly trial: Trial;
  readonly input: LongRunInput;
  readonly run: LongRun;
  readonly windows: RunWindows;
  readonly figures: RunRecord['figures'];
  readonly incidents: readonly LongRunIncident[];
}

/** The objectives, and the gate's budgets for the other figures. */
export function limitsOf({ variant }: Pick<Trial, 'variant'>): Trial['variant']['scenario']['slo'] {
  return { ...variant.budgets, ...variant.scenario.slo };
}
