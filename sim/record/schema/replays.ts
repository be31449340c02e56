import { z } from 'zod';
import { count, isBySending, ms, seriesWithGaps } from './fields.ts';

/** An entry of a scenario's script: a fault, an operation, a failure log or a phase of traffic. */
const scriptEntrySchema = z.strictObject({
  path: z.string().describe('as written, such as faults[0] or traffic.loads.sale.phases[0]'),
  kind: z.string(),
  of: z.array(z.string()).describe('its few nodes, or else its target as written; the load of a phase; the log’s file'),
  atMs: ms,
});

const measuredHarmSchema = z.strictObject({
  value: z.number().nullable().describe('of the figure'),
  harmed: count.describe('requests that were lost, or slower than the objective'),
  allowed: count.optional().describe('slow requests that the objective’s percentile allows'),
  excess: z
    .number()
    .optional()
    .describe('of a long run, which counts no requests: how far the value is beyond the objective'),
  noise: z.number().optional().describe('of a long run: by how much chance may change the value'),
});

/** The effect on a figure of omitting one script entry, or one group of entries, from a replay. */
const omissionEffectSchema = z.strictObject({
  entries: z.array(z.string()).describe('a cause is a single entry, unless the budget of replays ended first'),
  dependents: z.array(z.string()).describe('entries that need these, and were muted with them'),
  alsoMuted: z.array(z.string()).optional().describe('causes that were found before, and muted in both runs'),
  isAlone: z.literal(true).optional().describe('the entries were played without all others'),
  role: z
    .enum(['cause', 'minor', 'harmless', 'unproven'])
    .describe('unproven: a replay failed, or the harm fell by a cause’s share but within chance'),
  with: measuredHarmSchema.nullable().describe('of the real run, unless other entries were muted too'),
  without: measuredHarmSchema.nullable(),
  failure: z.string().optional(),
});

/**
 * The role of a load that starts during the run, for a figure that includes the load's own requests: whether it causes
 * harm or only suffers it.
 */
const midRunLoadEffectSchema = z.strictObject({
  entry: z.string(),
  role: z.enum(['harms-others', 'harms-itself', 'suffers']).describe('suffers: it is no suspect, and has no effect'),
  with: count.describe('harmed requests of the other loads; for harms-itself its own, without any other entry'),
  without: count,
});

/** What the replays showed about one figure. */
const findingSchema = z.strictObject({
  figure: z.string(),
  limitMs: z.number().nullable().describe('null for lost requests'),
  readsIn: z
    .strictObject({ fromMs: ms, toMs: ms })
    .optional()
    .describe('if present, only failed reads sent then count as harmed'),
  atMs: ms.optional().describe('of a long run: the moment whose requests were replayed'),
  alsoAtMs: ms.optional().describe('of a long run: the start of the first other incident that misses the objective'),
  real: measuredHarmSchema,
  verdict: z
    .enum(['caused', 'together', 'each-alone', 'spread', 'load', 'too-few', 'unproven'])
    .describe(
      'together: only in combination; each-alone: each suffices; spread: many small shares; load: no entry matters; ' +
        'too-few: the harm fell, but by no more than chance explains',
    ),
  effects: z.array(omissionEffectSchema).describe('the causes first, by their share'),
  lateLoads: z.array(midRunLoadEffectSchema).optional(),
  withoutAll: measuredHarmSchema
    .extend({ requestsPerS: z.number() })
    .optional()
    .describe('present if no single entry was a cause'),
  curve: seriesWithGaps
    .optional()
    .describe('p99 in ms or lost requests, by bucket: without all entries if that was played, or else the first cause'),
  isBySending,
  curveWithout: z.array(z.string()).optional().describe('the entries that the curve leaves out, if causes hid others'),
});

/** The effect on a variant's lost requests of disabling safeguards of the store, such as retry budgets. */
const disabledSafeguardEffectSchema = z.strictObject({
  variant: z.string(),
  kinds: z.array(z.enum(['gateway-budget', 'client-budget', 'all-out'])),
  role: omissionEffectSchema.shape.role,
  with: measuredHarmSchema,
  without: measuredHarmSchema,
});

/**
 * The results of replaying one harmed trial with entries of its script omitted, to find which entries caused the harm.
 */
export const causeReplaysSchema = z.strictObject({
  variant: z.string(),
  seed: z.number().int(),
  fingerprint: z.string().optional().describe('of the trial that was replayed; absent in older comparisons'),
  entries: z.array(scriptEntrySchema),
  findings: z.array(findingSchema),
  safeguards: z.array(disabledSafeguardEffectSchema).optional().describe('replayed on the same seed'),
});

export type CauseReplays = z.infer<typeof causeReplaysSchema>;
export type ScriptEntry = z.infer<typeof scriptEntrySchema>;
export type MeasuredHarm = z.infer<typeof measuredHarmSchema>;
export type OmissionEffect = z.infer<typeof omissionEffectSchema>;
export type MidRunLoadEffect = z.infer<typeof midRunLoadEffectSchema>;
export type CauseFinding = z.infer<typeof findingSchema>;
export type DisabledSafeguardEffect = z.infer<typeof disabledSafeguardEffectSchema>;

/** The harm beyond what the objective allows: half of all requests may exceed a median's limit. */
export function harmBeyondObjective({ harmed, allowed = 0, excess }: MeasuredHarm): number {
  return excess ?? Math.max(0, harmed - allowed);
}

/**
 * Returns the script entries that may be a figure's cause. A load that only suffers harm is no suspect, and stays in
 * every replay.
 */
export function suspectsAmong<T extends ScriptEntry>(
  entries: readonly T[],
  lateLoads: readonly MidRunLoadEffect[] = [],
): T[] {
  return entries.filter(({ path }) => !lateLoads.some(({ entry, role }) => entry === path && role === 'suffers'));
}
