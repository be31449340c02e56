import { z } from 'zod';
import { count, ms } from './fields.ts';
import { copyingLimitSchema } from './move-time.ts';
import { MOVE_CAUSES } from './redundancy.ts';

/** Merging begins with gaps of this share of the time, which no picture shows. */
const MIN_GAP_SHARE = 0.001;

/** Byte totals cannot use `count`, whose limit of 2⁵³ is only 9 PB. */
const bytes = z.number().nonnegative();

const arrivalSchema = z.strictObject({
  to: z.string().describe("the receiver; '' for all receivers of a small step in a run with many"),
  cause: z.enum(MOVE_CAUSES),
  startMs: ms,
  endMs: ms.describe('when the last byte arrived'),
  bytes,
  transfers: count,
});

/** The moves that one event caused. They count every transfer, also those that the run does not list. */
export const moveStepSchema = z.strictObject({
  atMs: ms.nullable().describe('the start or end of a fault; null for the moves that no fault caused'),
  endMs: ms.describe('when the last byte arrived'),
  bytes,
  arrivals: z.array(arrivalSchema).describe('each transfer, or in a large step those that follow each other closely'),
  sources: z
    .array(z.strictObject({ from: z.string(), to: z.string().optional(), bytes }))
    .describe('the disks that a repair read, and the former owners for other moves; a large step gives no receivers'),
  limit: z
    .strictObject({
      by: copyingLimitSchema,
      share: z.number().describe('of the time of copying'),
      where: z.string().optional().describe('the disk, host or rack that transfers kept busy longest'),
    })
    .optional()
    .describe('what limited copying longest; absent on real processes'),
});

export type MoveStep = z.infer<typeof moveStepSchema>;
export type Arrival = z.infer<typeof arrivalSchema>;
export type StepLimit = NonNullable<MoveStep['limit']>;

/** The sum of these steps. Time in which they overlap counts once. */
export function sumOfStepsMs(steps: readonly { readonly atMs: number; readonly endMs: number }[]): number {
  let totalMs = 0;
  let reachedMs = 0;
  for (const { atMs, endMs } of steps.toSorted((a, b) => a.atMs - b.atMs)) {
    totalMs += Math.max(0, endMs - Math.max(atMs, reachedMs));
    reachedMs = Math.max(reachedMs, endMs);
  }
  return totalMs;
}

export function lastByteMsOf(arrivals: readonly Pick<Arrival, 'endMs'>[]): number {
  return arrivals.reduce((ms, { endMs }) => Math.max(ms, endMs), 0);
}

/**
 * Joins arrivals of one receiver and cause across ever wider gaps, until at most `most` are left or none can be
 * joined. The result is in order of start, and keeps every total.
 */
export function mergeArrivals(arrivals: readonly Arrival[], most: number): Arrival[] {
  let merged = arrivals.toSorted((a, b) => a.startMs - b.startMs);
  const spanMs = lastByteMsOf(merged) - (merged[0]?.startMs ?? 0);
  for (let share = MIN_GAP_SHARE; merged.length > most && share < 2; share *= 2)
    merged = joinAcross(share * spanMs, merged);
  return merged;
}

function joinAcross(gapMs: number, arrivals: readonly Arrival[]): Arrival[] {
  const joined: Arrival[] = [];
  const latest = new Map<string, Arrival>();
  for (const arrival of arrivals) {
    const key = `${arrival.cause} ${arrival.to}`;
    const last = latest.get(key);
    if (last === undefined || arrival.startMs > last.endMs + gapMs) {
      const own = { ...arrival };
      latest.set(key, own);
      joined.push(own);
      continue;
    }
    last.endMs = Math.max(last.endMs, arrival.endMs);
    last.bytes += arrival.bytes;
    last.transfers += arrival.transfers;
  }
  return joined;
}
