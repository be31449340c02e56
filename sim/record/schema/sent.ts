import { z } from 'zod';
import { coarseHistogramSchema } from './coarse-histogram.ts';
import { count, ms, series } from './fields.ts';

const tallySchema = z.strictObject({
  lost: count,
  slow: count.describe('successes that took longer than `slowAboveMs`'),
  latencies: coarseHistogramSchema,
});

/** The requests of one load and operation. */
const groupSchema = z.strictObject({
  load: z.string().describe("'' if the traffic has no named loads"),
  op: z.string(),
  slowAboveMs: z.number().optional().describe('absent if the scenario writes no limit for these requests'),
  before: tallySchema.describe('sent after warm-up, and answered before the first disturbance'),
  after: tallySchema.describe('the others that were sent after warm-up'),
  series: z.strictObject({ lost: series, slow: series, latencies: z.array(coarseHistogramSchema) }),
});

/**
 * The outcomes of requests. The series are bucketed by send time, whereas those of `operations` use completion time.
 */
export const sentRequestsSchema = z.strictObject({
  disturbedAtMs: ms.nullable().describe('the start of the first fault, operation or phase of traffic'),
  isClosedLoop: z.boolean().describe('whether any load waits for answers before it sends more'),
  groups: z.array(groupSchema),
  unanswered: series.describe('requests of clients that were down, which are in no group'),
});

/** The period of the longest outage, whose length is the figure `outageMs`. */
export const outageSchema = z.strictObject({
  fromMs: ms,
  toMs: ms,
  ok: count.describe('the few requests that succeeded in it'),
});

export type RequestGroup = z.infer<typeof groupSchema>;
export type RequestTally = z.infer<typeof tallySchema>;
export type Outage = z.infer<typeof outageSchema>;
