import type { RunRecord } from '../../../record/schema.ts';
import { SECOND_MS } from '../../../units.ts';
import type { AddedFault, Timing } from './config.ts';

/** Gives a repair the time that it needs to be seen. */

/** Shown after the start of a repair whose length is not known yet, and after the end of one that is. */
const ASSUMED_REPAIR_MS = 10 * SECOND_MS;
const AFTERMATH_MS = 3 * SECOND_MS;

/** A machine that stays down has lost its data. */
export function isMachineLoss({ mode }: Pick<AddedFault, 'mode'>): boolean {
  return mode === 'machine';
}

/** The shortest wait that metadata accepts. */
export function minReplaceAfterMs({ downAfterMs }: Timing): number {
  return 2 * downAfterMs;
}

/** A duration in which the repair of a node that is lost at this time begins. */
export function durationForLoss(atMs: number, { downAfterMs, replaceAfterMs }: Timing): number {
  return roundUpToSeconds(atMs + downAfterMs + replaceAfterMs + ASSUMED_REPAIR_MS);
}

/** A duration that holds the moves which these runs finished after their traffic; undefined if there were none. */
export function durationForMoves(records: readonly RunRecord[]): number | undefined {
  const ends = records.flatMap(({ ledger, durability, scenario }) =>
    // The ledger lists only the first moves, but redundancy is back only after the last repair.
    [...ledger.entries, ...(ledger.omitted > 0 ? durability.spans : [])].flatMap(({ endMs }) =>
      endMs !== null && endMs > scenario.durationMs ? endMs : [],
    ),
  );
  return ends.length === 0 ? undefined : roundUpToSeconds(Math.max(...ends) + AFTERMATH_MS);
}

function roundUpToSeconds(ms: number): number {
  return Math.ceil(ms / SECOND_MS) * SECOND_MS;
}
