import { z } from 'zod';

const share = () => z.number().min(0).max(1);

const outlierEjectionSchema = z.strictObject({
  intervalMs: z
    .number()
    .positive()
    .default(10_000)
    .describe('how often failure rates are evaluated and expired ejections end'),
  baseEjectionMs: z.number().positive().default(30_000).describe('how long a first ejection lasts'),
  maxEjectionMs: z
    .number()
    .positive()
    .default(300_000)
    .describe('maximum duration of an ejection, however often it is repeated'),
  maxEjectedShare: share().default(0.1).describe('share of the data nodes beyond which no more are ejected'),
  alwaysEjectOne: z
    .boolean()
    .optional()
    .describe(
      'false: maxEjectedShare is never exceeded; true: one node may be ejected even if that exceeds the ' +
        'share (Envoy 1.31); unset: the last ejection may exceed the share (gRPC)',
    ),
  consecutiveFaults: z.int().min(0).default(5).describe('consecutive faults that eject a node at once; 0: off'),
  successRate: z
    .strictObject({
      stdevFactor: z
        .number()
        .min(0)
        .default(1.9)
        .describe('a node is ejected if its success rate is this many standard deviations below the mean; 0: off'),
      minimumRequests: z.int().min(1).default(100).describe('minimum requests per interval for a node to be evaluated'),
      minimumBackends: z
        .int()
        .min(2)
        .default(5)
        .describe('minimum number of nodes with minimumRequests; with fewer, this rule ejects no node'),
    })
    .prefault({}),
  failureShare: z
    .strictObject({
      threshold: share().default(1).describe('share of failures beyond which a node is ejected; 1: off'),
      minimumRequests: z.int().min(1).default(50).describe('minimum requests per interval for a node to be evaluated'),
      minimumBackends: z
        .int()
        .min(1)
        .default(5)
        .describe('minimum number of nodes with minimumRequests; with fewer, this rule ejects no node'),
    })
    .prefault({}),
});

const circuitBreakerSchema = z
  .strictObject({
    consecutiveFaults: z.int().min(0).default(5).describe('consecutive faults that open a circuit; 0: off'),
    failureShare: z
      .number()
      .gt(0)
      .max(1)
      .default(0.5)
      .describe('share of faults among the recent calls that opens the circuit; 1: only if all of them failed'),
    windowCalls: z
      .int()
      .min(1)
      .max(10_000)
      .default(100)
      .describe('number of recent calls over which shares are computed'),
    minimumCalls: z
      .int()
      .min(1)
      .default(20)
      .describe('minimum calls before failureShare and slowShare apply; when half-open, at most the number of probes'),
    slowMs: z.number().positive().default(60_000).describe('a call that takes longer is slow'),
    slowShare: z
      .number()
      .gt(0)
      .max(1)
      .default(1)
      .describe('share of slow calls among the recent calls that opens the circuit'),
    openMs: z.number().positive().default(5_000).describe('how long a circuit stays open before it is probed'),
    probes: z
      .int()
      .min(1)
      .max(10_000)
      .default(3)
      .describe(
        'calls allowed when half-open; the circuit closes if their failure and slow shares are below the limits, else it reopens',
      ),
    halfOpenMs: z
      .number()
      .min(0)
      .default(0)
      .describe('how long a half-open circuit waits for its probes before it reopens; 0: no limit'),
  })
  .refine(({ minimumCalls, windowCalls }) => minimumCalls <= windowCalls, {
    path: ['minimumCalls'],
    error: 'accepted: at most windowCalls, or no share would ever be judged',
  });

const backendLimitsSchema = z.strictObject({
  maxRequests: z
    .int()
    .min(1)
    .default(1_024)
    .describe('open requests to one data node; Envoy: max_requests, HAProxy: maxconn'),
  maxRetries: z.int().min(0).default(3).describe('open retries to one data node; Envoy: max_retries'),
  queueTimeoutMs: z
    .number()
    .min(0)
    .default(0)
    .describe(
      'how long a read waits for room while all its replicas are at their limit, before it is refused; 0: it is refused at once, as in Envoy. HAProxy: timeout queue',
    ),
});

const slowStartSchema = z.strictObject({
  windowMs: z.number().positive().default(30_000).describe('how long a node takes to get its full weight'),
  aggression: z.number().positive().default(1).describe('1: linear; more: faster at the beginning'),
  minWeightShare: z.number().gt(0).max(1).default(0.1).describe('share of its weight that it starts with'),
});

/** Settings of the policies that judge backends. Each is off unless it is named; `{}` takes its defaults. */
export const policySettings = {
  outlierEjection: outlierEjectionSchema
    .optional()
    .describe('stops reading from nodes that fail more often than their peers'),
  circuitBreaker: circuitBreakerSchema
    .optional()
    .describe('sends nothing to a node that keeps failing, then probes it'),
  backendLimits: backendLimitsSchema.optional().describe('limits on open requests per data node'),
  slowStart: slowStartSchema.optional().describe('a node that joins or returns gets its weight little by little'),
  panicShare: share()
    .default(0)
    .describe(
      'share of healthy data nodes below which reads ignore health; never applies while at least 5 in 7 ' +
        'nodes are healthy, as in Envoy; 0: off',
    ),
};

export type OutlierEjectionConfig = z.infer<typeof outlierEjectionSchema>;
export type CircuitBreakerConfig = z.infer<typeof circuitBreakerSchema>;
export type BackendLimitsConfig = z.infer<typeof backendLimitsSchema>;
export type SlowStartConfig = z.infer<typeof slowStartSchema>;

export type PolicySettings = z.output<z.ZodObject<typeof policySettings>>;
