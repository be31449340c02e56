import { z } from 'zod';
import { count } from './fields.ts';

/** One metric of a run, which the scorecard and the regression gate compare. */
export const figureSchema = z.strictObject({
  label: z.string(),
  unit: z.enum(['ms', 's', 'bytes', 'ratio', 'fraction', 'count', 'per-second']),
  better: z.enum(['lower', 'higher', 'neither']),
  value: z.number().nullable().describe('null where the run gave no sample for it'),
  atLeast: z.literal(true).optional().describe('the run ended first: the value is a lower bound'),
  isEndless: z.literal(true).optional().describe('the state that it times never ends, so it keeps no maximum'),
  hadNothingToMeasure: z
    .literal(true)
    .optional()
    .describe('the value is null because what it measures never happened; absent in older records'),
  why: z.string().optional().describe('why the value is null or a lower bound'),
  notPlayed: z.string().optional().describe('what the run left out that could turn a met objective on this figure'),
  bestPossible: z
    .number()
    .optional()
    .describe('the lowest imbalance, if failure domains or one large partition force one; absent in older records'),
  afterMoves: z.number().optional().describe('in a long run, the value once a heat rebalancer has worked'),
  onTheWay: z.number().optional().describe('in a long run, a worse value that a final figure had for a while'),
  isCustom: z.literal(true).optional().describe("the scenario's own figure; absent in older records"),
});

/** Returns a built-in figure of a record. Undefined if the record lacks it, or a custom figure has taken its name. */
export function readBuiltInFigure({ figures }: { readonly figures: Readonly<Record<string, Figure>> }, name: string) {
  const figure = figures[name];
  return figure?.isCustom ? undefined : figure;
}

/** Inclusive limits of a figure. */
export const limitsSchema = z.strictObject({
  figure: z.string(),
  max: z.number().optional(),
  min: z.number().optional(),
});

type Limits = Omit<z.infer<typeof limitsSchema>, 'figure'>;

type JudgedFigure = Pick<Figure, 'value' | 'atLeast' | 'notPlayed' | 'afterMoves' | 'onTheWay'>;

/** The parts of a record that its objectives are judged by. */
interface JudgedRun {
  readonly figures: Readonly<Record<string, JudgedFigure>>;
  readonly longRun?: { readonly disks: readonly { readonly before: number | null }[] } | undefined;
}

type Objective = z.infer<typeof limitsSchema>;

/** The verdict on an objective, by its figure alone. What a long run did not play is never met. */
export function judgeObjective(
  figure: JudgedFigure | undefined,
  limits: Limits,
): 'met' | 'met-after-moves' | 'missed' | 'not-judged' {
  const measured = judgeValue(figure, limits);
  const verdict = measured === 'met' && figure?.notPlayed !== undefined ? 'not-judged' : measured;
  if (verdict === 'met' && judgeValue({ value: figure?.onTheWay ?? null }, limits) === 'missed')
    return 'met-after-moves';
  const isCured = verdict !== 'met' && judgeValue({ value: figure?.afterMoves ?? null }, limits) === 'met';
  return isCured ? 'met-after-moves' : verdict;
}

/** The verdict on an objective in a run, which also knows how full its disks were at the start. */
export function judgeRun(run: JudgedRun | null | undefined, objective: Objective): ReturnType<typeof judgeObjective> {
  if (run && passesLimitOnTheWay(run, objective)) return 'missed';
  return judgeObjective(run?.figures[objective.figure], objective);
}

/** Whether what a figure measures never happened, and would not have happened in what a long run left out. */
export function hasNothingToJudge(figure: Pick<Figure, 'hadNothingToMeasure' | 'notPlayed'> | undefined): boolean {
  return figure?.hadNothingToMeasure === true && figure.notPlayed === undefined;
}

/** Whether the disks start within a limit on the fullest disk, and one is over it before the run ends. */
export function passesLimitOnTheWay(run: JudgedRun, { figure, max = Infinity }: Objective): boolean {
  return (run.figures[figure]?.onTheWay ?? -Infinity) > max && disksStartWithin(run, max);
}

/** The worst value that an objective limits. For the fullest disk, that is its peak if the disks start within limit. */
export function worstLimitedValue(run: JudgedRun, { figure, max = Infinity }: Objective): number | null {
  const { value = null, onTheWay } = run.figures[figure] ?? {};
  return onTheWay !== undefined && disksStartWithin(run, max) ? onTheWay : value;
}

function disksStartWithin({ longRun }: JudgedRun, max: number): boolean {
  return longRun?.disks.every(({ before }) => (before ?? 0) <= max) ?? false;
}

/** The value on which the verdict on an objective rests: a peak that missed it, or a later value that met it. */
export function judgedValue(run: JudgedRun | null | undefined, objective: Objective): number | null {
  const { value = null, onTheWay, afterMoves } = run?.figures[objective.figure] ?? {};
  if (run && passesLimitOnTheWay(run, objective)) return onTheWay ?? value;
  return judgeRun(run, objective) === 'met-after-moves' ? (afterMoves ?? value) : value;
}

/** Checks a value against limits. A lower bound can miss a maximum or meet a minimum; otherwise it is not judged. */
export function judgeValue(
  figure: Pick<Figure, 'value' | 'atLeast'> | undefined,
  { max = Infinity, min = -Infinity }: Limits,
): 'met' | 'missed' | 'not-judged' {
  if (figure?.value == null) return 'not-judged';
  const { value, atLeast } = figure;
  if (value > max) return 'missed';
  if (atLeast && (max < Infinity || value < min)) return 'not-judged';
  return value < min ? 'missed' : 'met';
}

/** State of a run after its faults had ended, from best to worst (Bronson, HotOS'21; Huang, OSDI'22). */
export const STABILITY_STATES = ['stable', 'vulnerable', 'metastable'] as const;

export const checkResultSchema = z.strictObject({
  id: z.string().describe('I1 to I18, or a name'),
  statement: z.string(),
  verdict: z.enum(['held', 'violated', 'not-judged']),
  evaluated: count.describe('number of evaluations'),
  detail: z.string(),
  kind: z.enum(['correctness', 'liveness']),
  witness: z
    .strictObject({
      timeMs: z
        .number()
        .nullable()
        .describe('virtual ms, negative before the run began; null if it has no single time'),
      node: z.string().describe("'' if none is involved"),
      key: z.string().describe("'' if none is involved"),
      event: z.string(),
    })
    .optional()
    .describe('the first violation, to find it when the run is repeated'),
  expected: z.literal(true).optional().describe('violated, as the variant expects'),
});

export type Figure = z.infer<typeof figureSchema>;
export type StabilityState = (typeof STABILITY_STATES)[number];
export type CheckResult = z.infer<typeof checkResultSchema>;

/** True for a violation that the scenario does not expect. */
export function isUnexpectedViolation({ verdict, expected }: Pick<CheckResult, 'verdict' | 'expected'>): boolean {
  return verdict === 'violated' && expected === undefined;
}
