import { type CheckResult, canProveWithinLimit, type Figure, type RunRecord } from '../../../sim/record/schema.ts';
import { formatList, formatObjectiveLimits, formatValue, labelInSentence, shorten } from '../../answer/format.ts';
import { comparableValueReader } from './evenness.ts';
import type { Trials } from './trials.ts';

/** An expectation that failed on one seed. */
export interface UnmetExpectation {
  readonly variant: string;
  readonly seed: number;
  /** What was found and what was expected, such as "run state: found stable, expected metastable". */
  readonly what: string;
}

/** An expected violation that occurred. */
export interface ExpectedViolation {
  readonly variant: string;
  readonly check: string;
  readonly seeds: readonly number[];
  /** The check's message on the first seed that violated the check. */
  readonly detail: string;
}

/** The scenario's expectations of its variants, judged against each trial. */
export interface ExpectationResults {
  /** The number of variants with expectations. */
  readonly variants: number;
  /** Each expectation of a variant and each predicted ranking, with the number of seeds on which it came true. */
  readonly outcomes: readonly ExpectationOutcome[];
  readonly unmet: readonly UnmetExpectation[];
  /** The expected violations that occurred. A variant with such a violation cannot win. */
  readonly shown: readonly ExpectedViolation[];
}

export function judgeExpectations(trials: Trials): ExpectationResults {
  const judged = trials.ran().filter(({ variant }) => variant.expected !== undefined);
  return {
    variants: new Set(judged.map(({ variant }) => variant.name)).size,
    outcomes: [
      ...judgePredictedRankings(trials),
      ...trials.variants.flatMap((variant) => judgeVariantExpectation(trials.ran(variant))),
    ],
    unmet: judged.flatMap((record) =>
      unmetExpectationsOfRun(record).map((what) => ({ variant: record.variant.name, seed: record.seed, what })),
    ),
    shown: trials.variants.flatMap((variant) => expectedViolations(variant, trials.ran(variant))),
  };
}

/** Describes a variant's expectation (`round-robin: get p99 at least 250 ms`) and counts the seeds that met it. */
function judgeVariantExpectation(records: readonly RunRecord[]): ExpectationOutcome[] {
  const [first] = records;
  const { expected } = first?.variant ?? {};
  if (first === undefined || expected === undefined) return [];
  const [check] = expected.violates;
  const parts = [
    ...(expected.runState === undefined ? [] : [expected.runState]),
    ...(check === undefined ? [] : [`violates ${check}`]),
    ...expected.figures.map(({ figure, max = null, min = null }) => {
      const about = records.find((record) => record.figures[figure])?.figures[figure];
      return `${labelInSentence(about?.label ?? figure)} ${formatObjectiveLimits(max, min, about?.unit ?? 'count')}`;
    }),
  ];
  const trueOn = records.filter((record) => unmetExpectationsOfRun(record).length === 0).length;
  return [{ expected: `${shorten(first.variant.name)}: ${formatList(parts)}`, trueOn, seeds: records.length }];
}

function expectedViolations(variant: string, records: readonly RunRecord[]): readonly ExpectedViolation[] {
  const found = records.flatMap((record) => {
    const check = findExpectedViolation(record);
    return check === undefined ? [] : [{ seed: record.seed, check }];
  });
  const [first] = found;
  if (first === undefined) return [];
  const { id, detail } = first.check;
  return [{ variant, check: id, seeds: found.map(({ seed }) => seed), detail }];
}

function findExpectedViolation({ variant, checks }: RunRecord): CheckResult | undefined {
  const [wanted] = variant.expected?.violates ?? [];
  return checks.find(({ id, verdict }) => id === wanted && verdict === 'violated');
}

/** Describes an unmet expectation: "blind-retries, seed 3: run state: found stable, expected metastable". */
export function describeUnmetExpectation({ variant, seed, what }: UnmetExpectation): string {
  return `${shorten(variant)}, seed ${seed}: ${what}`;
}

/** Describes each expectation that a run did not meet. */
export function unmetExpectationsOfRun(record: RunRecord): readonly string[] {
  const { figures, runState } = record;
  const { expected } = record.variant;
  if (expected === undefined) return [];
  const unmet = expected.figures.flatMap(({ figure, max, min }) => {
    const found = figures[figure];
    if (found !== undefined && isWithinLimits(figure, found, max, min)) return [];
    const unit = found?.unit ?? 'count';
    const value = formatValue(found?.value ?? null, unit, found?.atLeast);
    return [
      `${labelInSentence(found?.label ?? figure)}: found ${value}, ` +
        `expected ${formatObjectiveLimits(max ?? null, min ?? null, unit)}`,
    ];
  });
  if (expected.runState !== undefined && runState !== expected.runState)
    unmet.unshift(`run state: found ${runState ?? 'none'}, expected ${expected.runState}`);
  const [check] = expected.violates;
  if (check !== undefined && findExpectedViolation(record) === undefined)
    unmet.unshift(`found no violation of ${check}, expected one`);
  return unmet;
}

/** A figure that the end of the run cut short is only a lower bound, so it can't meet a maximum. */
function isWithinLimits(
  name: string,
  figure: Figure,
  max = Number.POSITIVE_INFINITY,
  min = Number.NEGATIVE_INFINITY,
): boolean {
  const { value } = figure;
  if (value === null || value < min || value > max) return false;
  return canProveWithinLimit(name, figure) || max === Number.POSITIVE_INFINITY;
}

/** An expectation or prediction of the scenario, and how often it came true. */
export interface ExpectationOutcome {
  readonly expected: string;
  /** The number of seeds on which the expectation came true, among the seeds that have a sample. */
  readonly trueOn: number;
  readonly seeds: number;
}

type Prediction = NonNullable<RunRecord['scenario']['predictions']>[number];

/**
 * Judges the scenario's predicted rankings. A prediction is skipped unless a variant that it names and a rival both
 * ran.
 */
export function judgePredictedRankings(trials: Trials): readonly ExpectationOutcome[] {
  const [first] = trials.ran();
  return (first?.scenario.predictions ?? []).flatMap((prediction) => judgePrediction(prediction, trials) ?? []);
}

function judgePrediction({ figure, best, worst }: Prediction, trials: Trials): ExpectationOutcome | null {
  const named = trials.variants.filter((variant) => (best ?? worst ?? []).includes(variant));
  const others = trials.variants.filter((variant) => !named.includes(variant));
  const about = trials.ran().find((record) => record.figures[figure])?.figures[figure];
  if (about === undefined || about.better === 'neither') return null;
  const valueIn = comparableValueReader(trials, figure);
  const judged = trials.seeds.flatMap((seed) => {
    // A variant that stopped early might have refuted the prediction on this seed.
    if (trials.dropped.some((variant) => trials.at(variant, seed) === null)) return [];
    const valuesOf = (variants: readonly string[]) =>
      variants.flatMap((variant) => valueIn(trials.at(variant, seed)) ?? []);
    const [ahead, behind] =
      best === undefined ? [valuesOf(others), valuesOf(named)] : [valuesOf(named), valuesOf(others)];
    return ahead.length === 0 || behind.length === 0 ? [] : [isGroupAhead(ahead, behind, about.better)];
  });
  if (judged.length === 0) return null;
  const names = formatList(named.map((variant) => shorten(variant)));
  return {
    expected:
      `${names} ${named.length === 1 ? 'comes' : 'come'} ${best === undefined ? 'last' : 'first'} ` +
      `in ${labelInSentence(about.label)}`,
    trueOn: judged.filter(Boolean).length,
    seeds: judged.length,
  };
}

function isGroupAhead(ahead: readonly number[], behind: readonly number[], better: Figure['better']): boolean {
  return better === 'lower' ? Math.max(...ahead) < Math.min(...behind) : Math.min(...ahead) > Math.max(...behind);
}
