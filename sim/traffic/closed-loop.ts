import { z } from 'zod';
import { strict, wholeFromOne } from '../input/fields.ts';
import { duration } from '../input/units.ts';

/**
 * Users who wait for each answer, think, and send the next request. While the store is slow they send fewer requests,
 * so slow periods are underrepresented in their latencies: coordinated omission. Use it only for a load that really
 * comes from so few users.
 */
export const closedLoopSchema = strict({
  kind: z.literal('closed-loop'),
  users: wholeFromOne.describe('users, each of whom waits for an answer before the next request'),
  thinkTime: duration
    .refine((value) => value >= 1, 'accepted: 1 ms or more')
    .describe('mean pause between an answer and the next request, drawn exponentially'),
});

export type ClosedLoop = z.output<typeof closedLoopSchema>;

/** Validates a closed loop, and sets its `rate` to the highest that it could reach, if every answer came at once. */
export function withClosedLoop(load: object, context: z.RefinementCtx): object {
  const parsed = 'arrivals' in load ? closedLoopSchema.safeParse(load.arrivals) : undefined;
  if (!parsed?.success) return load;
  const refuse = (field: string, message: string) =>
    context.addIssue({ code: 'custom', path: [field], message: `a closed loop ${message}`, input: load });
  if ('rate' in load) refuse('rate', 'gets its rate from users and thinkTime; accepted: none');
  if ('phases' in load && Array.isArray(load.phases) && load.phases.some((phase) => phase?.kind !== 'hot-key'))
    refuse('phases', 'has no rate that could change; accepted: hot-key');
  if ('herd' in load) refuse('herd', 'already makes its users wait; accepted: none');
  if ('every' in load) refuse('every', 'cannot repeat; accepted: a load with a rate');
  const { users, thinkTime } = parsed.data;
  return { ...load, rate: (1000 * users) / thinkTime };
}
