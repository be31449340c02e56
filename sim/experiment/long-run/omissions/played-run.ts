import type { LongRunIncident, RunRecord } from '../../../record/schema.ts';
import type { Trial } from '../../trial-input.ts';
import type { PlayedMoves } from '../crashes.ts';
import type { RunWindows } from '../windows/measurements.ts';

/** A long run that has ended, with the figures of its record. */
export interface PlayedRun extends PlayedMoves {
  readonly windows: RunWindows;
  readonly figures: RunRecord['figures'];
  readonly incidents: readonly LongRunIncident[];
}

/** The objectives, and the gate's budgets for the other figures. */
export function limitsOf({ variant }: Pick<Trial, 'variant'>): Trial['variant']['scenario']['slo'] {
  return { ...variant.budgets, ...variant.scenario.slo };
}
