import { SECOND_MS } from '../../../base/units.ts';
import type { RunRecord } from '../../../record/schema.ts';
import type { AddedFault, TimingSettings } from './config.ts';

/** Works out how long a playground run must be for a repair to be visible. */

/**
 * A run lasts this long past the start of a repair of unknown length, and AFTERMATH_MS past the end of a measured one.
 */
const ASSUMED_REPAIR_MS = 10 * SECOND_MS;
const AFTERMATH_MS = 3 * SECOND_MS;

/** Whether a fault destroys a machine together with its data. */
export function isMachineLoss({ mode }: Pick<AddedFault, 'mode'>): boolean {
  return mode === 'machine';
}

/** The shortest wait before repair that the metadata service accepts. */
export function minReplaceAfterMs({ downAfterMs }: TimingSettings): number {
  return 2 * downAfterMs;
}

/** A run duration long enough to show the start of the repair after a node is lost at `atMs`. */
export function durationForLoss(atMs: number, { downAfterMs, replaceAfterMs }: TimingSettings): number {
  return roundUpToSeconds(atMs + downAfterMs + replaceAfterMs + ASSUMED_REPAIR_MS);
}

/** A run duration that covers the data moves which finished after the traffic ended; undefined if none did. */
export function durationForMoves(records: readonly RunRecord[]): number | undefined {
  const ends = records.flatMap(({ ledger, durability, scenario }) =>
    // If the ledger omits later moves, the end of the last repair comes from the spans of lost redundancy.
    [...ledger.entries, ...(ledger.omitted > 0 ? durability.spans : [])].flatMap(({ endMs }) =>
      endMs !== null && endMs > scenario.durationMs ? endMs : [],
    ),
  );
  return ends.length === 0 ? undefined : roundUpToSeconds(Math.max(...ends) + AFTERMATH_MS);
}

function roundUpToSeconds(ms: number): number {
  return Math.ceil(ms / SECOND_MS) * SECOND_MS;
}
