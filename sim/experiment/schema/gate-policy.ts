import { z } from 'zod';
import { kindsOf, notNegative, strict } from '../../input/fields.ts';

const direction = {
  better: z
    .enum(['lower', 'higher'], { error: 'accepted: lower or higher' })
    .optional()
    .describe('overrides the direction in which the figure is better'),
};

const allowance = {
  worsePercent: notNegative.describe(
    'how much worse than the baseline the mean over seeds may be, in % of the baseline',
  ),
  worseAbsolute: notNegative
    .default(0)
    .describe("the same allowance in the figure's unit; the larger of the two counts"),
};

const kinds = [
  strict({ kind: z.literal('paired'), ...allowance, ...direction }).describe(
    'regressed only if the difference, paired by seed, significantly exceeds the allowance; for noisy figures',
  ),
  strict({ kind: z.literal('band'), ...allowance, ...direction }).describe(
    'regressed if the mean over exactly these seeds is worse by more than allowed',
  ),
  strict({ kind: z.literal('exact'), ...direction }).describe('must equal the baseline on each seed'),
  strict({ kind: z.literal('ratchet'), ...direction }).describe(
    'must be no worse than the baseline on any seed; accepted improvements become the new limit',
  ),
  strict({
    kind: z.literal('budget'),
    max: z.number().optional().describe('highest accepted value, in the figure’s unit'),
    min: z.number().optional().describe('lowest accepted value, in the figure’s unit'),
    ...direction,
  })
    .refine(
      ({ max, min }) => max !== undefined || min !== undefined,
      'found neither max nor min; accepted: one of them, or both',
    )
    .refine(({ max, min }) => max === undefined || min === undefined || min <= max, {
      path: ['min'],
      error: 'found more than max; accepted: at most that',
    })
    .describe('must be within fixed limits on each seed'),
] as const;

/** The gate's policy for one figure, applied by `reports/gate`. */
export const gatePolicySchema = z.discriminatedUnion(
  'kind',
  kinds,
  kindsOf(kinds.map((kind) => kind.shape.kind.value)),
);
