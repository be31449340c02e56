import { z } from 'zod';
import { loggedSchema, operationSchema, phaseSchema, requestSchema } from './schema/clients.ts';
import { decisionSchema, faultSchema } from './schema/events.ts';
import { count, ms, RECORD_VERSION } from './schema/fields.ts';
import { hotspotSchema, imbalanceSchema, nodeSchema } from './schema/load.ts';
import { durabilitySchema, ledgerSchema } from './schema/redundancy.ts';
import { checkSchema, figureSchema, limitsSchema, RUN_STATES } from './schema/verdicts.ts';

/**
 * The RunRecord: all that one trial (scenario × variant × seed) leaves behind, and all that reports and the
 * gate read. Columnar: a series is one array over the time buckets `[i·widthMs, (i+1)·widthMs)`. Bounded by
 * the cluster and the number of buckets, never by the number of requests. Times are virtual ms from the
 * start of the run; sizes are declared bytes. It holds nothing of the machine it ran on: same scenario,
 * variant and seed give the same bytes anywhere.
 */
export const recordSchema = z.strictObject({
  version: z.literal(RECORD_VERSION),
  scenario: z.strictObject({
    name: z.string(),
    question: z.string(),
    hypothesis: z.string(),
    digest: z.string().describe('of everything that shapes the run: cluster, traffic, faults, variant'),
    durationMs: ms,
    warmupMs: ms,
    traffic: z.string().describe('one readable line'),
    logged: loggedSchema.optional().describe('of a recorded log that holds how long answers took'),
    replication: count,
    partitions: count,
    slo: z.array(limitsSchema),
    answeredBy: z
      .array(z.string())
      .optional()
      .describe('the figures that answer the question, if the scenario names them'),
    predictions: z
      .array(
        z.strictObject({
          figure: z.string(),
          best: z.array(z.string()).optional(),
          worst: z.array(z.string()).optional(),
        }),
      )
      .optional()
      .describe('which variants the scenario expects ahead of all others in a figure, or behind them'),
    hotspot: z.strictObject({ factor: z.number(), forMs: z.number() }),
    incident: z
      .strictObject({ story: z.string(), source: z.string(), url: z.string().optional() })
      .optional()
      .describe('the real incident, and its source'),
  }),
  variant: z.strictObject({
    name: z.string(),
    settings: z.record(z.string(), z.string()).describe('what differs, readable: balancer → p2c'),
    timeouts: z
      .array(z.strictObject({ what: z.string(), op: z.enum(['get', 'put', 'all']), ms }))
      .default([])
      .describe('how long a part waits for another: where latencies pile up'),
    defect: z
      .strictObject({ name: z.string(), description: z.string() })
      .optional()
      .describe('what was broken on purpose in the copy of the store that ran'),
    expected: z
      .strictObject({
        runState: z.enum(RUN_STATES).optional(),
        violates: z
          .array(z.string())
          .describe('checks: the first is violated, if any is named, and further ones may be'),
        figures: z.array(limitsSchema),
      })
      .optional()
      .describe('what this variant should come to on every seed'),
  }),
  seed: z.number().int(),
  command: z.string().describe('the exact command that reproduces this record'),
  fingerprint: z.string(),
  events: count.describe('kernel events'),
  buckets: z.strictObject({ widthMs: z.number().positive(), count }),
  figures: z.record(z.string(), figureSchema).describe('what scorecard and gate compare'),
  runState: z
    .enum(RUN_STATES)
    .nullable()
    .default(null)
    .describe('null where nothing struck, or too little came after it (sim/record/run-state.ts)'),
  operations: z.array(operationSchema),
  phases: z.array(phaseSchema),
  nodes: z.array(nodeSchema),
  imbalance: imbalanceSchema,
  hotspots: z.array(hotspotSchema),
  faults: z.array(faultSchema),
  durability: durabilitySchema,
  ledger: ledgerSchema,
  requests: z
    .strictObject({
      every: count.describe('one of so many requests was traced'),
      followed: count,
      entries: z
        .array(requestSchema)
        .describe('of each twentieth of the run the slowest that was followed, and the first as one of many'),
    })
    .optional()
    .describe('absent if the scenario traces none'),
  epochs: z.array(z.strictObject({ atMs: ms, epoch: count, why: z.string() })),
  decisions: z.strictObject({ entries: z.array(decisionSchema), omitted: count }),
  switchedOff: z
    .array(z.strictObject({ policy: z.string(), why: z.string(), nodes: z.array(z.string()) }))
    .optional()
    .describe('policies that did nothing at the end of the run, by their own rule; absent where all were in force'),
  checks: z.array(checkSchema),
  notes: z.array(z.string()).describe('limitations: what was thinned or not measured'),
});

/**
 * The results of one trial.
 *
 * @example `const episodes = (record: RunRecord) => record.hotspots.length`
 */
export type RunRecord = z.infer<typeof recordSchema>;

export * from './schema/clients.ts';
export * from './schema/comparison.ts';
export * from './schema/events.ts';
export { RECORD_VERSION } from './schema/fields.ts';
export * from './schema/load.ts';
export * from './schema/redundancy.ts';
export * from './schema/verdicts.ts';
