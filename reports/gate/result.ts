import { z } from 'zod';
import { checkResultSchema, figureSchema, isIoPerOpFigure, revisionDivergenceSchema } from '../../sim/record/schema.ts';
import { STEP_LABELS } from './step-labels.ts';

const RESULT_VERSION = 1;

const number = z.number().nullable();
const interval = z.tuple([z.number(), z.number()]).readonly().nullable();

/**
 * `different` is a significant change within the allowance; `unclear` exceeds the allowance, but not significantly, or
 * is a lower bound. `not-comparable` has a baseline of an older model or of other settings. `accepted` fails against
 * another revision, but keeps a baseline that was renewed since.
 */
const judgement = z.enum([
  'same',
  'different',
  'unclear',
  'improved',
  'regressed',
  'cannot-judge',
  'not-comparable',
  'accepted',
]);

const judgedFigure = z.strictObject({
  scenario: z.string(),
  variant: z.string().describe("'' where the scenario as a whole can't be judged"),
  figure: z.string().describe("its name, or the id of a check; '' where the variant as a whole can't be judged"),
  isCheck: z.literal(true).optional().describe('the row is about a check that is no longer judged'),
  isNew: z.literal(true).optional().describe('the other revision lacks the figure, so it was compared with itself'),
  label: z.string(),
  unit: figureSchema.shape.unit.nullable(),
  policy: z.enum(['paired', 'band', 'exact', 'ratchet', 'budget']).nullable(),
  judgement,
  base: number.describe('mean over the seeds, in the unit'),
  head: number.describe('likewise, of this run'),
  baseAtLeast: z.literal(true).optional().describe('`base` is a lower bound: a trial ended before its repair or move'),
  headAtLeast: z.literal(true).optional().describe('likewise, `head`'),
  worstSeed: z
    .strictObject({ seed: z.number().int(), base: number, head: number })
    .optional()
    .describe('of a broken budget: the seed that is furthest beyond it, with its values'),
  worse: number.describe('by how much, in the unit: below 0 is better'),
  interval: interval.describe('95 % interval of `worse` over the seeds; null unless the policy is paired'),
  allowed: number.describe('how much worse it may be, in the unit; null where the policy knows no such limit'),
  chance: number.describe('p-value of the test behind the judgement; null unless the policy is paired'),
  seeds: z.number().int().optional().describe('set if the figure was judged a second time, on this many seeds'),
  sameCourse: z.boolean().nullable().describe('whether all of its trials have the fingerprints of the baseline'),
  note: z.string(),
  verdict: z
    .enum(['met', 'met-after-moves', 'missed', 'not-judged'])
    .optional()
    .describe('of a budget: what `run` would say of it as an objective, on the worst seed'),
  why: z.string().optional().describe('why that verdict is not simply that of the budget'),
  reason: z.string().optional().describe('why it was accepted'),
});

const grownCount = judgedFigure.pick({ scenario: true, variant: true, figure: true, label: true }).extend({
  unit: figureSchema.shape.unit,
  base: z.number(),
  head: z.number(),
});

const judgedTask = z.strictObject({
  task: z.string(),
  unit: z.string().describe('what one run of it does'),
  judgement: z.enum(['same', 'improved', 'regressed', 'inconclusive']),
  ratio: z.number().describe('time of this revision over that of the base, median over the rounds'),
  interval: z.tuple([z.number(), z.number()]).readonly().describe('95 % interval of `ratio`'),
  chance: z.number().describe('p-value of the difference, corrected for the number of tasks'),
  rounds: z.number().int(),
  note: z.string(),
});

const judgedTrait = z.strictObject({
  scenario: z.string(),
  variant: z.string().describe('the first that runs the algorithm'),
  family: z.enum(['balancer', 'placement', 'rebalancer']),
  algorithm: z.string(),
  trait: z.string().describe('its name, or that of a cost'),
  group: z.string().optional().describe('absent for a cost'),
  start: z.string().optional().describe('the start whose values are given: the one that changed most'),
  unit: z.enum(['fraction', 'ratio', 'count', 'ms', 'bytes']).describe('ms and bytes are costs; lower is better'),
  meaning: z.string().describe('what the value is, to follow it'),
  judgement: z
    .enum(['same', 'improved', 'regressed', 'accepted', 'noted', 'new'])
    .describe(
      '`accepted` is worse on purpose; `noted` is worse, but outweighed, or traits are not turned on; ' +
        '`new` is not in the baseline',
    ),
  isOutweighed: z.literal(true).optional().describe('a slight loss, in a change that raises the grade of a trait'),
  hadNoSample: z.literal(true).optional().describe('the runs of the earlier version gave nothing to measure'),
  base: number.describe('null if that version failed in the run or gave no sample, and for a new trait'),
  head: number.describe('null if this version failed in the run'),
  example: z.string().describe('what this version did on a typical seed, or how it failed'),
});

const divergence = z.strictObject({
  scenario: z.string(),
  variant: z.string(),
  seed: revisionDivergenceSchema.shape.seed,
  base: z.string().describe('commit whose code was played again'),
  event: revisionDivergenceSchema.shape.event,
  decision: revisionDivergenceSchema.shape.decision,
  before: z.string().describe('what the base did there, in one short row'),
  now: z.string().describe('what this revision does instead'),
  command: z.string().describe('replays this revision to that moment'),
});

const violation = checkResultSchema.omit({ expected: true }).extend({
  scenario: z.string(),
  variant: z.string(),
  seed: z.number().int(),
  command: z.string().describe('plays the trial again'),
});

/** The result of a gate run. `--json` prints it, and all other outputs derive from it. */
export const resultSchema = z.strictObject({
  version: z.literal(RESULT_VERSION),
  verdict: z.enum(['passed', 'regressed', 'cannot-judge', 'correctness-violated', 'liveness-violated']),
  against: z.string().describe('what it was compared with'),
  changed: z.array(z.string()).readonly().optional().describe('scenario files and custom code known to have changed'),
  figures: z.array(judgedFigure).readonly(),
  toDecide: z
    .string()
    .optional()
    .describe('how to decide the paired figures that stay unclear, unless the gate fails anyway'),
  grownWork: z
    .array(grownCount)
    .readonly()
    .optional()
    .describe('counts of work without a policy that grew in a variant that regressed; they fail nothing'),
  violated: z.array(violation).readonly().describe('checks that this run found violated'),
  wallClock: z.array(judgedTask).readonly().describe('empty unless another revision was timed'),
  traits: z.array(judgedTrait).readonly().optional().describe('traits and costs of custom algorithms'),
  divergences: z.array(divergence).readonly().describe('first divergence from the base of each variant that regressed'),
  notes: z.array(z.string()).readonly().describe('what differs between both sides, though it should not matter'),
  reports: z.array(z.string()).readonly().describe('paths of the HTML reports'),
});

export type GateReport = z.infer<typeof resultSchema>;
export type JudgedFigure = z.infer<typeof judgedFigure>;
export type GrownCount = z.infer<typeof grownCount>;
export type JudgedTask = z.infer<typeof judgedTask>;
export type JudgedTrait = z.infer<typeof judgedTrait>;
export type Divergence = z.infer<typeof divergence>;
export type Judgement = z.infer<typeof judgement>;
export type GateViolation = z.infer<typeof violation>;

/**
 * Builds the gate's result with its verdict. Violated checks outrank regressions, because an incorrect store makes
 * every figure meaningless. A regression outranks what can't be judged, because it often causes that too.
 */
export function resultOf(parts: Omit<GateReport, 'version' | 'verdict'>): GateReport {
  const { toDecide, ...rest } = parts;
  const verdict = verdictOf(parts);
  const isOpen = verdict === 'passed' || verdict === 'cannot-judge';
  return { version: RESULT_VERSION, verdict, ...rest, ...(isOpen && toDecide && { toDecide }) };
}

function verdictOf({
  figures,
  violated,
  wallClock,
  traits = [],
}: Pick<GateReport, 'figures' | 'violated' | 'wallClock' | 'traits'>): GateReport['verdict'] {
  if (violated.some(({ kind }) => kind === 'correctness')) return 'correctness-violated';
  if (violated.length > 0) return 'liveness-violated';
  if ([...figures, ...wallClock, ...traits].some((row) => row.judgement === 'regressed')) return 'regressed';
  return figures.length === 0 || figures.some(failsGate) || figures.some(lacksSecondLook) ? 'cannot-judge' : 'passed';
}

export function failsBesideFigures({
  violated,
  wallClock,
  traits = [],
}: Pick<GateReport, 'violated' | 'wallClock' | 'traits'>): boolean {
  return violated.length > 0 || [...wallClock, ...traits].some(({ judgement }) => judgement === 'regressed');
}

export function isOfSameVariant(a: Pick<JudgedFigure, 'scenario' | 'variant'>, b: typeof a): boolean {
  return a.scenario === b.scenario && a.variant === b.variant;
}

export function isOfSameFigure(a: Pick<JudgedFigure, 'scenario' | 'variant' | 'figure'>, b: typeof a): boolean {
  return isOfSameVariant(a, b) && a.figure === b.figure;
}

/** Whether any figure of a variant has regressed. */
export function hasRegressed(
  figures: readonly JudgedFigure[],
  of: Pick<JudgedFigure, 'scenario' | 'variant'>,
): boolean {
  return figures.some((row) => row.judgement === 'regressed' && isOfSameVariant(row, of));
}

export function failsGate({ judgement }: JudgedFigure): boolean {
  return judgement === 'regressed' || judgement === 'cannot-judge' || judgement === 'not-comparable';
}

/**
 * Whether a paired figure's mean exceeds its allowance. It counts even if that is significant already: if either look
 * could fail the gate, their false alarms would add up.
 */
export function needsSecondLook({ judgement, chance }: JudgedFigure): boolean {
  return chance !== null && (judgement === 'unclear' || judgement === 'regressed');
}

/** Whether a figure is unclear after only one look. Passing it would pass most regressions that spare some seeds. */
export function lacksSecondLook(row: JudgedFigure): boolean {
  return needsSecondLook(row) && row.judgement === 'unclear' && row.seeds === undefined;
}

/** Why the figures of a baseline can't be held against this run's. */
export const INCOMPARABLE = {
  model: 'an older model measured the baseline',
  settings: 'the baseline has other settings',
} as const;

export function isOfOlderModel({ note }: JudgedFigure): boolean {
  return note === INCOMPARABLE.model;
}

/** Whether a row counts work or steps. Such a row names a cause, where a latency shows only the effect. */
export function isCount(row: JudgedFigure): boolean {
  return isIoPerOpFigure(row.figure, row) || Object.values(STEP_LABELS).includes(row.label);
}

export function isCost({ unit }: JudgedTrait): boolean {
  return unit === 'ms' || unit === 'bytes';
}

/** The name that stands for all costs in time and memory in the configuration's `traits.except`. */
export const ALL_COSTS = 'cost';
