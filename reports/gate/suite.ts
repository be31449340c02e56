import { mapValues } from '../../sim/base/collections.ts';
import { formatList } from '../answer/format.ts';
import type { Baseline, Environment } from './baseline.ts';
import { findGrownWork } from './judge/grown-work.ts';
import { type GateCase, judge, orphanedBaselineRow, unjudgedRow } from './judge/judge.ts';
import type { Measurement } from './measurement.ts';
import { modelVersionOf } from './model-version.ts';
import type { Policies } from './policy.ts';
import type { JudgedFigure } from './result.ts';
import { isOfOlderModel } from './result.ts';
import { acceptHint } from './words.ts';

/** The measurement of one scenario of the suite, with the policies by which it is judged. */
export interface SuiteRun {
  readonly measurement: Measurement;
  readonly policies: Policies;
  readonly environment: Environment;
  /** The variants whose custom code failed. They are missing from the measurement. */
  readonly failures: readonly { readonly variant: string; readonly failure: string }[];
}

/** The earlier measurement of a scenario, against which this run is judged. */
export type Base = Pick<Baseline, 'measurement' | 'further' | 'environment'>;

/**
 * Judges every scenario that ran, and checks that every baseline still has a scenario. A baseline without one is
 * `cannot-judge`, so that a smaller suite never passes in place of the whole suite.
 *
 * @param baselines - All existing baselines, keyed by scenario.
 * @param suite - The names of all scenarios in the suite, whether they ran or not.
 */
export function judgeSuite(
  baselines: ReadonlyMap<string, Base>,
  suite: readonly string[],
  runs: readonly SuiteRun[],
  hint?: string,
) {
  const cases = runs.map((run) => ({ ...caseOf(run, baselines.get(run.measurement.scenario)), hint }));
  const dropped = [...baselines.keys()].filter((scenario) => !suite.includes(scenario));
  const judged = judge(cases);
  const changes = runs.flatMap(({ measurement, environment }) =>
    describeEnvironmentChanges(baselines.get(measurement.scenario), environment),
  );
  return {
    figures: [...runs.flatMap(failedVariants), ...judged, ...dropped.map(orphanedBaselineRow)],
    grownWork: findGrownWork(cases, judged),
    notes: [...new Set(changes)],
  };
}

export function caseOf({ measurement, policies, environment }: SuiteRun, base: Base | undefined): GateCase {
  const modelsAhead = modelVersionOf(environment) - modelVersionOf(base?.environment ?? environment);
  return { baseline: base?.measurement, head: measurement, policies, modelsAhead };
}

/** A measurement on the seeds of a second look, without what its baseline holds already or that look does not need. */
export function furtherToStore(measurement: Measurement): Measurement {
  const variants = mapValues(measurement.variants, ({ shape, work, ...variant }) => ({ ...variant, checks: {} }));
  return { ...measurement, variants };
}

/** A baseline on the seeds of a second look; undefined if it does not hold them. */
export function onFurtherSeeds(base: Base): Base | undefined {
  if (base.further === undefined) return undefined;
  const variants = mapValues(base.further.variants, (variant, name) => ({
    ...base.measurement.variants[name],
    ...variant,
  }));
  return { environment: base.environment, measurement: { ...base.further, variants } };
}

/** Names the scenarios with figures that went unjudged for the model of their baselines. */
export function describeOlderModels(figures: readonly JudgedFigure[], hint = acceptHint()): readonly string[] {
  const names = new Set(figures.filter(isOfOlderModel).map(({ scenario }) => scenario));
  if (names.size === 0) return [];
  return [
    `not judged: figures of ${formatList([...names])}, whose baseline an older model measured. ` +
      `Judge them --against a revision that you trust, and only then ${hint}`,
  ];
}

/**
 * Judges runs against themselves. What fails even so, a new baseline cannot fix: a broken budget, a missing sample, or
 * too few seeds.
 */
export function judgeWithoutBaseline(runs: readonly SuiteRun[]): readonly JudgedFigure[] {
  const cases = runs.map(({ measurement, policies }) => ({ baseline: measurement, head: measurement, policies }));
  return [...runs.flatMap(failedVariants), ...judge(cases)];
}

export function failedVariants({ measurement, failures }: SuiteRun): readonly JudgedFigure[] {
  return failures.map(({ variant, failure }) =>
    unjudgedRow(measurement.scenario, variant, '', `it failed: ${failure}`),
  );
}

function describeEnvironmentChanges(baseline: Base | undefined, now: Environment): readonly string[] {
  if (baseline === undefined) return [];
  const { environment: then } = baseline;
  const of = 'baselines were measured';
  const major = (version: string): string => version.split('.')[0] ?? '';
  return [
    ...(major(then.node) === major(now.node)
      ? []
      : [`${of} on Node ${then.node}, and this run on ${now.node}; figures in virtual time are the same on both`]),
    ...(then.evenkeel === now.evenkeel ? [] : [`${of} by evenkeel ${then.evenkeel}, and this is ${now.evenkeel}`]),
  ];
}
