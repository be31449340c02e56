import { z } from 'zod';
import { signSchema, suspectSchema } from '../../notices/backends.ts';
import { count, ms, notices } from './fields.ts';

const period = z.strictObject({ fromMs: ms, untilMs: ms });

const backend = z.strictObject({
  name: z.string().describe('as the log has it'),
  node: z.string().describe('the data node that plays it'),
  weight: z.number(),
  slots: count.describe('requests that it serves at once'),
  hasQueued: z.boolean().describe('false if the log shows no queue on it, so that its slots are a guess'),
  serviceMs: ms.describe('mean service time outside its slow spells'),
  slow: z.array(period.extend({ factor: z.number().describe('its service time over that of its peers') })),
  outages: z.array(period.extend({ share: z.number().describe('share of the requests that it failed') })),
  absences: z.array(period).describe('when the proxy kept it out of rotation'),
});

const figures = z.strictObject({
  getP50Ms: ms,
  getP99Ms: ms,
  errors: count,
  shares: z.array(z.number()).describe('each backend’s share of the answers'),
});

/** A proxy's log or a part of it, with the model of the backends that was fitted to it. */
const backendModelOfPeriodSchema = z.strictObject({
  scenario: z.string().describe('the file of the fitted scenario'),
  clockMs: z.number().describe('the first arrival on the log’s own clock, from 1970; all other times count from it'),
  durationMs: ms,
  requests: count,
  logged: figures,
  backends: z.array(backend),
  allSlow: z.array(period).describe('when all backends were slow at once'),
});

/** The predicted figures of one balancing policy, as means over the seeds. */
const forecast = figures.extend({
  policy: z.string(),
  errors: z.number(),
  surelyBetterIn: z.array(z.string()).describe('the figures in which it beats the current policy beyond chance'),
});

/**
 * The backend model fitted to a proxy's whole log, or to its worst interval. The comparison's baseline is the policy in
 * use.
 */
export const proxyLogAnalysisSchema = backendModelOfPeriodSchema.extend({
  proxy: z.string(),
  section: z.string().describe('the part of its configuration that chooses the policy'),
  directives: z.record(z.string(), z.array(z.string())).describe('the lines that choose each of its policies'),
  provisos: z.record(z.string(), z.string()).default({}).describe('what else these lines need'),
  hasWholeSeconds: z.boolean().describe('whether the log lacks fractions of seconds in its time stamps'),
  rules: z.strictObject({
    timeoutMs: ms,
    retries: z.boolean().describe('whether a failed request goes to another backend'),
    failTimeoutMs: ms.describe('how long a backend is left out after a failed attempt'),
  }),
  signs: z.array(signSchema).default([]).describe('the most important first'),
  unseen: z
    .array(z.strictObject({ kind: z.enum(signSchema.options.map(({ shape }) => shape.kind.value)), needs: z.string() }))
    .default([])
    .describe('signs that the log cannot show, and what would'),
  suspects: z.array(suspectSchema).default([]).describe('the likeliest first'),
  whole: z.strictObject({ requests: count, durationMs: ms }).optional().describe('a log that is replayed in stretches'),
  usual: backendModelOfPeriodSchema
    .extend({ forecasts: z.array(forecast) })
    .optional()
    .describe('its usual stretch'),
  notes: z.array(z.string()).describe('of earlier releases: what was left out of the log'),
  notices: notices.default([]),
});
export type ProxyLogAnalysis = z.infer<typeof proxyLogAnalysisSchema>;
export type BackendModelOfPeriod = z.infer<typeof backendModelOfPeriodSchema>;
export type PolicyForecast = z.infer<typeof forecast>;
export type { Sign, SignOf, Suspect } from '../../notices/backends.ts';
