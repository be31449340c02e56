import { z } from 'zod';
import { proxyLogAnalysisSchema } from './backends.ts';
import { count, ms, notice, RECORD_VERSION } from './fields.ts';
import { remedySearchSchema } from './remedies.ts';
import { causeReplaysSchema } from './replays.ts';

/** The first point at which a trial differs from the same trial run by another revision. */
export const revisionDivergenceSchema = z.strictObject({
  seed: z.number().int(),
  event: z.string().describe('the first event that differs: when, where, what, and what it was'),
  decision: z.string().describe("the first decision that differs; '' if there is none"),
});

/** Response times in the recorded log and in the simulated cluster, both at the log's pace. */
export const logLatencyComparisonSchema = z.strictObject({
  variant: z.string().describe('the variant that the logged cluster is assumed to run'),
  command: z.string().describe('the run that was compared with the log'),
  covers: z.string().describe('the part of a request that the logged times cover'),
  playedMs: ms.describe('length of the part that was replayed, at its recorded speed and without faults'),
  perSecond: z.number().describe('requests per second'),
  factor: z.number().describe('the largest ratio of two latencies that counts as similar'),
  times: z.array(
    z.strictObject({
      op: z.string(),
      quantile: z.number(),
      answers: count.describe('number of logged responses'),
      loggedMs: z.number(),
      lowMs: z.number().describe('95 % interval of what was logged'),
      highMs: z.number(),
      simulatedMs: z.number(),
      apart: z
        .enum(['no', 'perhaps', 'surely'])
        .describe('whether they differ by more than the factor; perhaps if noise or rounding may explain it'),
    }),
  ),
  remedies: z
    .array(
      z.strictObject({
        option: z.string().describe('a command-line option'),
        simulatedMs: z.array(z.number()).describe('in the order of times'),
      }),
    )
    .describe('settings that were tried, each of which alone makes the latencies match'),
});

/** The replayed part of a recorded trace, and the load for which the results hold. */
const replaySchema = z.strictObject({
  trace: z.string(),
  fromMs: z.number().describe("when the played part begins, from the trace's first request"),
  lengthMs: z.number().describe('its length in the trace'),
  playedMs: z.number().describe('its length in the run'),
  times: z.number().describe('number of repetitions'),
  timeScale: z.number().describe('replay speed relative to the trace'),
  recordedPerS: z.number().describe('requests per second of that part when it was recorded'),
  requestsPerS: z.number().describe('requests per second that were played'),
  busyShare: z.number().describe('lower bound of the data nodes’ utilisation at that rate'),
  borrowed: z
    .array(z.enum(['cluster', 'faults']))
    .optional()
    .describe("parts that are a shipped scenario's, not the user's"),
});

const realProcessFigureSchema = z.strictObject({
  id: z.string(),
  label: z.string(),
  kind: z
    .enum(['count', 'fraction', 'median', 'tail', 'load', 'ratio', 'bytes', 'time'])
    .describe('a load is a share; times are in ms'),
  simulated: z.number().nullable(),
  withoutDrift: z.number().nullable().optional().describe('simulated on the machine file as it is'),
  live: z.number().nullable(),
});

/** The results of running a comparison's trials on real processes. */
const realProcessComparisonSchema = z.strictObject({
  command: z.string(),
  machine: z.string(),
  warmUpMs: ms,
  unjudged: z.array(z.string()).describe('reasons why the differences say little about the simulator'),
  stolenInCalibration: z
    .number()
    .optional()
    .describe('cores that the host of a virtual machine held back in a run of the calibration, despite repeats'),
  trials: z.array(
    z.strictObject({
      variant: z.string(),
      seed: z.number().int(),
      use: z
        .strictObject({ cores: count, own: z.number(), others: z.number(), stolen: z.number().optional() })
        .describe(
          'cores; how many the trial and other programs kept busy, and the host of a virtual machine held back',
        ),
      drift: z.number().optional().describe('how many times as long work took as in the machine file'),
      figures: z.array(realProcessFigureSchema),
    }),
  ),
});
export type RealProcessComparison = z.infer<typeof realProcessComparisonSchema>;
export type RealProcessFigure = z.infer<typeof realProcessFigureSchema>;

const sweepSchema = z.strictObject({
  path: z.string(),
  setting: z.string().describe('the last word of the path'),
  values: z.array(z.string()).describe('in the order given'),
  labels: z.array(z.string()).optional().describe('the values with their unit'),
  lines: z
    .array(z.strictObject({ name: z.string(), variants: z.array(z.string()).describe('one for each value') }))
    .describe("the scenario's own variants"),
});

export type SweepAxis = z.infer<typeof sweepSchema>;

/**
 * The schema of `comparison.json`, which is written beside the records. Unlike them, it describes the machine it ran
 * on.
 */
export const comparisonSchema = z.strictObject({
  version: z.literal(RECORD_VERSION),
  scenario: z.string(),
  digest: z.string(),
  command: z.string(),
  variants: z.array(z.string()),
  baseline: z.string().describe('the variant that the others are compared with'),
  own: z.array(z.string()).default([]).describe('variants that run a custom algorithm'),
  seeds: z.array(z.number().int()),
  sequential: z.literal(true).optional().describe('the results decided how many seeds each variant ran'),
  interrupted: z
    .strictObject({
      planned: z.number().int().describe('trials that were to run; in a sequential comparison, up to its next look'),
      seeds: z.array(z.number().int()).describe('the seeds on which the variants can be compared'),
    })
    .optional()
    .describe('present if Ctrl-C or SIGTERM ended the comparison early'),
  trials: z.array(
    z.strictObject({ variant: z.string(), seed: z.number().int(), file: z.string(), fingerprint: z.string() }),
  ),
  failures: z
    .array(z.strictObject({ variant: z.string(), seed: z.number().int(), failure: z.string() }))
    .default([])
    .describe('variants whose custom code failed, with the error; they have no trials'),
  warnings: z
    .array(z.strictObject({ path: z.string(), message: z.string(), notice: notice.optional() }))
    .default([])
    .describe('settings that are valid but probably unintended'),
  resemblance: logLatencyComparisonSchema.optional().describe('present if the traffic is a log with latencies'),
  replay: replaySchema.optional().describe('absent where the traffic is not one recorded trace'),
  sweep: sweepSchema.optional().describe('which value of a swept setting each variant has'),
  backends: proxyLogAnalysisSchema.optional().describe('written by compare backends'),
  live: realProcessComparisonSchema.optional().describe('written by evenkeel live'),
  causes: causeReplaysSchema.optional().describe('present if a harmed trial was replayed to find its causes'),
  remedies: remedySearchSchema.optional().describe('present if --remedies made a search'),
  environment: z.strictObject({
    evenkeel: z.string(),
    node: z.string(),
    revision: z.string().nullable(),
  }),
  revisions: z
    .strictObject({
      variant: z.string().describe("the scenario's variant that both ran"),
      base: z.string().describe('commit whose code ran the baseline'),
      parting: revisionDivergenceSchema
        .nullable()
        .describe('where the first seed that differs diverges from the baseline; null if no event differs'),
    })
    .optional()
    .describe('present if one variant was run by two revisions'),
  shard: z
    .strictObject({
      number: z.number().int().min(1),
      of: z.number().int().min(1),
      inputs: z.string().describe('hash of the inputs of all shards'),
      source: z
        .strictObject({
          reference: z.string(),
          overrides: z
            .array(
              z.strictObject({
                path: z.string(),
                value: z.unknown().optional().describe('absent if the setting is removed'),
                origin: z.union([z.templateLiteral(['--', z.string()]), z.enum(['study', 'default'])]),
              }),
            )
            .readonly(),
        })
        .optional()
        .describe('the scenario and its settings, from which `merge` replays; absent in older shards'),
    })
    .optional()
    .describe('present in the output of one shard; numbers count from 1'),
});
export type Comparison = z.infer<typeof comparisonSchema>;
export type LogLatencyComparison = z.infer<typeof logLatencyComparisonSchema>;
