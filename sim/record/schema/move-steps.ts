import { z } from 'zod';
import { count, ms } from './fields.ts';
import { copyingLimitSchema } from './move-time.ts';
import { MOVE_CAUSES } from './redundancy.ts';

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
