import { z } from 'zod';
import { count, ms } from './fields.ts';

const nodeCounts = z.array(z.strictObject({ id: z.string(), count })).describe('the first few, the most first');

const harmSpanSchema = z.strictObject({
  fromMs: ms.describe('the shortest span in which nine in ten of them were sent'),
  toMs: ms,
  longestPauseMs: ms.optional().describe('the longest time within the span in which none was sent'),
});

const harmSymptomStatsSchema = z.strictObject({
  role: z.enum(['client', 'gateway', 'metadata', 'data', 'none']).describe('where; none: in no single step'),
  how: z
    .enum(['down', 'slow', 'timeout', 'error', 'overloaded', 'no-space', 'no-replica'])
    .describe('timeout and error: of an attempt; no-replica: the gateway had too few replicas to ask'),
  requests: count,
  nodes: nodeCounts,
  nodeCount: count,
  ...harmSpanSchema.shape,
  nodeSpans: z.array(harmSpanSchema).optional().describe('of the requests at the first node, the first two, and so on'),
});

/** The requests that count against a figure, because they were lost or slower than its objective allows. */
export const harmedRequestsSchema = z.strictObject({
  figure: z.string().describe('availability for lost requests, with the name of a load in front for its own'),
  requests: count,
  answered: count.optional().describe('of a latency: all successful requests that it covers'),
  causes: z.array(harmSymptomStatsSchema).describe('the commonest first'),
});

/**
 * How often a policy of the store, such as ejection or a retry budget, redirected or stopped requests. Only running
 * nodes and the time after warm-up count.
 */
export const safeguardTriggerStatsSchema = z.strictObject({
  kind: z.enum([
    'suspect',
    'gray',
    'passive-health',
    'ejected',
    'circuit-open',
    'tried-anyway',
    'all-out',
    'error-ignored',
    'gateway-budget',
    'client-budget',
  ]),
  count,
  firstMs: ms,
  lastMs: ms,
  nodes: nodeCounts,
  nodeCount: count,
  isConfigured: z.literal(true).optional().describe('of passive health: the scenario has settings for it'),
});

/** Replicas that failure domains force away from where the weights alone would put them. */
export const domainForcedSkewSchema = z.strictObject({
  level: z.enum(['zone', 'rack', 'host']),
  replicas: count,
  domain: z.string().describe('the one that is furthest over its share'),
  weightShare: z.number(),
  replicaShare: z.number(),
});

export type HarmSpan = z.infer<typeof harmSpanSchema>;
export type HarmSymptomStats = z.infer<typeof harmSymptomStatsSchema>;
export type HarmedRequestsRecord = z.infer<typeof harmedRequestsSchema>;
export type SafeguardTriggerStats = z.infer<typeof safeguardTriggerStatsSchema>;
export type DomainForcedSkew = z.infer<typeof domainForcedSkewSchema>;
