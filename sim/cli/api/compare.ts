import { Command } from 'commander';
import { propertiesOf } from '../../base/collections.ts';
import { UserError } from '../../base/errors.ts';
import { seedsUpTo } from '../../experiment/runner/batch-plan.ts';
import { DEFAULT_OUTPUT_DIR, readConfig } from '../../experiment/scenario/file/config.ts';
import { overrides } from '../../experiment/scenario/file/override.ts';
import { withTimeUnits } from '../../experiment/scenario/file/plain-times.ts';
import { findCausesByReplay } from '../../studies/causes/study.ts';
import type { ComparisonOptions } from '../../studies/compare/options.ts';
import { planComparison } from '../../studies/compare/plan.ts';
import { runComparisonTrials, runnerOptionsOf, writeReports } from '../../studies/compare/run.ts';
import { findRemedies } from '../../studies/remedies/study.ts';
import { exitCodeOf, outcomeOf } from '../failure.ts';
import { objectivesOutcomeOf } from '../objectives-outcome.ts';
import { remediesOption, sweepOption, withRunOptions } from '../options.ts';
import { comparisonAsJson } from '../output/comparison.ts';
import type { CompareOptions } from './options.ts';
import { type ScenarioChoice, scenarioReference } from './scenario-reference.ts';
import { optionsToArguments } from './words.ts';

export type { CompareOptions };

/**
 * The output of `evenkeel compare --json`, and the exit code that the command would have: 1 if no variant meets every
 * objective.
 *
 * @example `const headline = ({ answer }: CompareResult) => answer?.sentence`
 */
export type CompareResult = ReturnType<typeof comparisonAsJson> & { readonly exitCode: number };

/**
 * Runs the variants of a scenario and writes the report, as `evenkeel compare` does.
 *
 * @throws Error that names the first invalid setting or option
 *
 * @example
 * ```ts
 * import { compare } from 'evenkeel/compare';
 *
 * const { answer } = await compare('web-day', { variants: ['random', 'power-of-two'], seeds: 3 });
 * console.log(answer.sentence, answer.best);
 * ```
 */
export async function compare(scenario: ScenarioChoice, options: CompareOptions = {}): Promise<CompareResult> {
  const root = process.cwd();
  const config = await readConfig(root);
  const {
    out = config.out ?? DEFAULT_OUTPUT_DIR,
    cache = config.cache ?? '.evenkeel',
    jobs = config.jobs,
    ...asked
  } = options;
  const { seeds, variants, set = {}, signal = new AbortController().signal, onTrial, causes = true, ...others } = asked;
  const run = {
    ...parseAsCommandOptions(others),
    out,
    cache,
    set: overrides('--set', propertiesOf(withTimeUnits(set))),
    ...(seeds === undefined ? {} : { seeds: typeof seeds === 'number' ? checkedSeeds(seeds) : seeds }),
    ...(variants === undefined ? {} : { variants }),
    ...(jobs === undefined ? {} : { jobs }),
  };
  const reference = await scenarioReference(scenario, out);
  const planned = await planComparison(root, reference, run);
  let trialCount = 0;
  const progress = {
    onStart: (trials: number) => {
      trialCount = trials;
    },
    onTrial: (_: unknown, finished: number) => onTrial?.(finished, trialCount),
  };
  let trials = await runComparisonTrials(root, planned, run, progress, signal);
  const plan = { root, ...planned, ...runnerOptionsOf(root, run) };
  const keepIfAborted = (error: unknown) => (signal.aborted ? trials.comparison : Promise.reject(error));
  if (causes) trials = { ...trials, comparison: await findCausesByReplay(plan, trials, signal).catch(keepIfAborted) };
  if (run.remedies) trials = { ...trials, comparison: await findRemedies(plan, trials, signal).catch(keepIfAborted) };
  const report = await writeReports(root, trials, run);
  const exitCode = exitCodeOf({ ...outcomeOf(trials), ...objectivesOutcomeOf(trials) });
  return { ...comparisonAsJson(root, { ...trials, report }), exitCode };
}

/** Parses a program's options with the command line's parser, so that both are validated alike. */
function parseAsCommandOptions(options: object): ComparisonOptions {
  const command = withRunOptions(new Command(), DEFAULT_OUTPUT_DIR)
    .addOption(sweepOption())
    .addOption(remediesOption());
  command.configureOutput({ writeErr: () => {} }).exitOverride(({ message }) => {
    throw new UserError(message.replace(/^error: /, ''));
  });
  return command
    .action(() => {})
    .parse(optionsToArguments(options), { from: 'user' })
    .opts();
}

function checkedSeeds(count: number): readonly number[] {
  if (!Number.isInteger(count) || count < 1)
    throw new UserError(`seeds: found ${count}; accepted: 1 or more, or a list`);
  return seedsUpTo(count);
}
