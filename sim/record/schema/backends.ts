import { z } from 'zod';
import { count, ms } from './fields.ts';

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

/** A proxy's log and the backends fitted to it. The comparison's baseline is the policy in use. */
export const loggedBackendsSchema = z.strictObject({
  proxy: z.string(),
  section: z.string().describe('the part of its configuration that chooses the policy'),
  directives: z.record(z.string(), z.array(z.string())).describe('the lines that choose each of its policies'),
  scenario: z.string().describe('the file of the fitted scenario'),
  clockMs: z.number().describe('the first arrival on the log’s own clock, from 1970; all other times count from it'),
  durationMs: ms,
  hasWholeSeconds: z.boolean().describe('whether the log lacks fractions of seconds in its time stamps'),
  requests: count,
  logged: z.strictObject({
    getP50Ms: ms,
    getP99Ms: ms,
    errors: count,
    shares: z.array(z.number()).describe('each backend’s share of the answers'),
  }),
  rules: z.strictObject({
    timeoutMs: ms,
    retries: z.boolean().describe('whether a failed request goes to another backend'),
    failTimeoutMs: ms.describe('how long a backend is left out after a failed attempt'),
  }),
  backends: z.array(backend),
  allSlow: z.array(period).describe('when all backends were slow at once'),
  notes: z.array(z.string()).describe('what was left out of the log'),
});
export type LoggedBackends = z.infer<typeof loggedBackendsSchema>;
