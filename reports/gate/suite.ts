import { formatList } from '../answer/format.ts';
import type { Baseline, Environment } from './baseline.ts';
import { type Case, judge, orphanedBaselineRow, unjudgedRow } from './judge/judge.ts';
import type { Measurement } from './measurement.ts';
import { modelVersionOf } from './model-version.ts';
import type { Policies } from './policy.ts';
import { failsGate, type JudgedFigure } from './result.ts';
import { changedAlgorithms } from './shape.ts';
import { acceptHint } from './words.ts';

/** What a scenario of the suite measured, and what is asked of it. */
export interface SuiteRun {
  readonly measurement: Measurement;
  readonly policies: Policies;
  readonly environment: Environment;
  /** Variants whose custom code failed. The measurement does not hold them. */
  readonly failures: readonly { readonly variant: string; readonly failure: string }[];
}

/** What a scenario measured before. */
export type Base = Pick<Baseline, 'measurement' | 'environment'>;

/**
 * Judges a whole suite: every scenario that ran, and every baseline that there is. A scenario that dropped out of the
 * suite can't be judged, so that a smaller suite never passes in place of the whole.
 *
 * @param baselines by scenario, all that there are
 * @param suite names of all its scenarios, whether they ran or not
 */
export function judgeSuite(
  baselines: ReadonlyMap<string, Base>,
  suite: readonly string[],
  runs: readonly SuiteRun[],
  hint?: string,
) {
  const cases = runs.map((run) => ({ ...caseOf(run, baselines.get(run.measurement.scenario)), hint }));
  const dropped = [...baselines.keys()].filter((scenario) => !suite.includes(scenario));
  return {
    figures: [...runs.flatMap(failedVariants), ...judge(cases), ...dropped.map(orphanedBaselineRow)],
    notes: [
      ...describeOlderModels(cases, hint),
      ...runs.flatMap(({ measurement, environment }) => [
        ...describeEnvironmentChanges(baselines.get(measurement.scenario), environment),
        ...describeChangedAlgorithms(baselines.get(measurement.scenario)?.measurement, measurement),
      ]),
    ],
  };
}

export function caseOf({ measurement, policies, environment }: SuiteRun, base: Base | undefined): Case {
  const modelsAhead = modelVersionOf(environment) - modelVersionOf(base?.environment ?? environment);
  return { baseline: base?.measurement, head: measurement, policies, modelsAhead };
}

function describeOlderModels(cases: readonly Case[], hint = acceptHint()): readonly string[] {
  const names = cases.filter(({ modelsAhead = 0 }) => modelsAhead > 0).map(({ head }) => head.scenario);
  if (names.length === 0) return [];
  const cause = 'An older model measured the baseline, so only budgets and checks are judged';
  return [`${formatList(names)}: not comparable, accept again. ${cause}; ${hint}`];
}

/**
 * What fails even against itself: a broken budget, a figure without a sample, too few seeds. No baseline can mend that.
 */
export function failuresWithoutBaseline(runs: readonly SuiteRun[]): readonly JudgedFigure[] {
  const cases = runs.map(({ measurement, policies }) => ({ baseline: measurement, head: measurement, policies }));
  return [...runs.flatMap(failedVariants), ...judge(cases)].filter(failsGate);
}

function failedVariants({ measurement, failures }: SuiteRun): readonly JudgedFigure[] {
  return failures.map(({ variant, failure }) =>
    unjudgedRow(measurement.scenario, variant, '', `it failed: ${failure}`),
  );
}

function describeChangedAlgorithms(baseline: Measurement | undefined, now: Measurement): readonly string[] {
  return Object.entries(now.variants).flatMap(([variant, { shape }]) =>
    (changedAlgorithms(baseline?.variants[variant]?.shape, shape) ?? []).map(
      (algorithm) => `${now.scenario}, ${variant}: the file of ${algorithm} has changed since the baseline`,
    ),
  );
}

function describeEnvironmentChanges(baseline: Base | undefined, now: Environment): readonly string[] {
  if (baseline === undefined) return [];
  const { environment: then, measurement } = baseline;
  const of = `the baseline of ${measurement.scenario} was measured`;
  const major = (version: string): string => version.split('.')[0] ?? '';
  return [
    ...(major(then.node) === major(now.node)
      ? []
      : [`${of} on Node ${then.node}, this run on ${now.node}: figures in virtual time are the same on any`]),
    ...(then.evenkeel === now.evenkeel ? [] : [`${of} by evenkeel ${then.evenkeel}, this is ${now.evenkeel}`]),
  ];
}
