import { z } from 'zod';
import { RESOURCES } from '../../notices/resources.ts';
import { count, isBySending, seriesWithGaps } from './fields.ts';

const changeSchema = z.strictObject({
  changes: z.array(z.string()).describe('one or two changes of the catalogue, in words'),
  set: z.array(z.string()).describe('path=value, each an argument of --set'),
  options: z.string().describe('the same, ready to paste into a shell'),
});

/** A figure without and with a change. Null where a run has no sample for it. */
const figureChangeSchema = z.strictObject({
  figure: z.string(),
  before: z.number().nullable(),
  after: z.number().nullable(),
  lowerBounds: z
    .array(z.enum(['before', 'after']))
    .optional()
    .describe('the values that the end of a run cut short'),
});

const seed = z.number().int();

/** The reason why a tried change was rejected as a remedy. */
const rejectionSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['misses', 'loses-requests']), seed, ...figureChangeSchema.shape }),
  z.strictObject({
    kind: z.literal('not-judged'),
    seed,
    ...figureChangeSchema.shape,
    why: z.string().describe('what a long run left out, and how to find out'),
    commands: z.array(z.string()).optional().describe('the options in `why` that are to be copied'),
  }),
  z.strictObject({ kind: z.literal('postpones'), seed }),
  z.strictObject({ kind: z.literal('violates'), seed, check: z.string() }),
  z.strictObject({ kind: z.literal('unfit'), seed, why: z.string().describe('the requirement, as in a comparison') }),
  z.strictObject({ kind: z.literal('fails'), failure: z.string() }),
]);

const triedChangeSchema = changeSchema.extend({
  figures: z.array(figureChangeSchema).describe('of the missed objectives, on the seed of the search'),
  rejection: rejectionSchema.nullable(),
});

/**
 * Figures that count requests slower than 1, 4 and 16 s, used only for the cost of a remedy. Each limit is a bin
 * boundary of the coarse histogram.
 */
export const SLOW_REQUEST_COUNT_FIGURES = [1, 4, 16].map((seconds) => ({
  figure: `requestsOver${seconds}s`,
  overMs: 1_000 * seconds,
}));

const remedySchema = changeSchema.extend({
  variant: z.string(),
  figures: z.array(figureChangeSchema).describe('of the missed objectives: means over the seeds of the comparison'),
  seeds: z.array(seed).describe('all on which it met the objectives, with full checks'),
  isNarrow: z.boolean().describe('a figure is so near its limit that another seed may miss it'),
  price: z.strictObject({
    machines: z.strictObject({ data: count, gateway: count, metadata: count }).describe('added'),
    hosts: count.optional().describe('the hosts that hold the added data nodes, if the cluster is written as hosts'),
    upgrades: z
      .array(z.strictObject({ resource: z.enum(RESOURCES), factor: z.number() }))
      .optional()
      .describe('the hardware that must be faster'),
    cacheShare: z.number().describe('memory of a new read cache, as a share of the data'),
    figures: z.array(figureChangeSchema).describe('those that get worse, the availability of other loads included'),
  }),
  overload: z
    .strictObject({ factor: z.number(), before: z.number(), after: z.number(), isWorse: z.boolean() })
    .optional()
    .describe('availability at this multiple of the traffic; absent for a long run, which plays only seconds of it'),
});

/** The results of `--remedies`. */
export const remedySearchSchema = z.strictObject({
  variant: z.string(),
  seed,
  fingerprint: z.string().describe('of that trial'),
  budget: count.describe('the most changes that a search tries'),
  tried: z.array(triedChangeSchema).describe('in the order of the search'),
  closest: triedChangeSchema.nullable().describe('null if a remedy was found, or no change came any closer'),
  found: z.array(remedySchema).describe('the best first'),
  curves: z
    .array(z.strictObject({ figure: z.string(), values: seriesWithGaps, isBySending }))
    .describe('by bucket, with the best remedy on the seed of the search'),
});

/** Whether the trial of a candidate remedy ran. If it did not, the change does not count as tried. */
export function hasTrialRun({ figures, rejection }: Pick<TriedChange, 'figures' | 'rejection'>): boolean {
  return rejection?.kind !== 'fails' || figures.length > 0;
}

export type FigureChange = z.infer<typeof figureChangeSchema>;
export type RemedyRejection = z.infer<typeof rejectionSchema>;
export type TriedChange = z.infer<typeof triedChangeSchema>;
export type Remedy = z.infer<typeof remedySchema>;
export type RemedySearch = z.infer<typeof remedySearchSchema>;
