import { z } from 'zod';
import { count, ms, series, seriesWithGaps } from './fields.ts';

const latency = z.strictObject({
  count,
  meanMs: z.number().nullable(),
  maxMs: z.number().nullable(),
  percentiles: z
    .array(z.tuple([z.number(), z.number()]))
    .describe('[quantile in 0..1, latency in ms], ascending; to 5 nines where there are samples'),
  histogram: z
    .strictObject({ subBucketBits: count, unitMs: z.number(), index: z.array(count), count: z.array(count) })
    .describe('sparse log-linear histogram, which can be merged exactly over seeds'),
});

/** Results of one kind of operation. */
export const operationStatsSchema = z.strictObject({
  op: z.string().describe("'all', 'get', 'put', 'head', 'delete', 'list' or 'copy'"),
  requests: count,
  ok: count,
  failed: count,
  unknown: count.describe('operations that may or may not have taken effect, including unanswered ones'),
  latency: latency.describe('from arrival to response, for successful requests after warm-up'),
  series: z.strictObject({
    requests: series,
    failed: series,
    unknown: series,
    p50Ms: seriesWithGaps,
    p99Ms: seriesWithGaps,
    maxMs: seriesWithGaps,
  }),
});

/** Response times in the recorded log, of the requests that were replayed after warm-up. */
export const loggedLatenciesSchema = z.strictObject({
  timeScale: z.number().positive().describe('replay speed relative to the log'),
  covers: z.string().describe('the part of a request that the logged times cover'),
  gridMs: z.number().nonnegative().describe('resolution of the logged times; 0 if finer than 1 ms'),
  operations: z.array(z.strictObject({ op: z.string(), latency })),
});

/** A scripted change of the traffic, such as a flash crowd. */
export const trafficPhaseSchema = z.strictObject({
  kind: z.string(),
  load: z.string().optional().describe('the name of its load, if there are several'),
  startMs: ms,
  endMs: ms,
});

/** The results of one phase: an interval of the run in which the set of active faults does not change. */
export const phaseSchema = z.strictObject({
  name: z.string().describe('"warm-up", "before", "during crash data-3", "after …"'),
  startMs: ms,
  endMs: ms,
  requests: count,
  ok: count,
  failed: count,
  unknown: count,
  goodputPerS: z.number(),
  p50Ms: z.number().nullable(),
  p99Ms: z.number().nullable(),
  maxMs: z.number().nullable(),
  peakToMean: z.number().nullable(),
});

/** The trace of one request through the nodes of the cluster. */
export const requestTraceSchema = z.strictObject({
  op: z.string(),
  key: z.string(),
  status: z.string(),
  chosen: z.enum(['slowest', 'any']),
  atMs: ms,
  latencyMs: ms,
  spans: z
    .array(
      z.strictObject({
        parent: z.number().int().describe('index of the parent span; -1 for the operation itself'),
        node: z.string(),
        what: z.string(),
        message: z.string().optional().describe('the kind of request that is sent or served; absent in older records'),
        to: z.string().optional().describe('the node that a call goes to; absent in older records'),
        fromMs: ms.describe('after the request was sent'),
        toMs: ms.nullable().describe('null if no caller waited for its end'),
        outcome: z.string().describe("the error; '' on success"),
      }),
    )
    .describe('calls, handlers and disk operations, in order of start'),
});

export type LoggedLatencies = z.infer<typeof loggedLatenciesSchema>;
export type OperationStatsRecord = z.infer<typeof operationStatsSchema>;
export type PhaseRecord = z.infer<typeof phaseSchema>;
