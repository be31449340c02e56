import { join, resolve } from 'node:path';
import type { ScenarioInput } from '../experiment/scenario.ts';
import { readConfig } from '../experiment/scenario-file/config.ts';
import { overrides } from '../experiment/scenario-file/override.ts';
import { firstSeeds } from '../experiment/sweep/sweep-plan.ts';
import { UserError } from '../experiment/user-error.ts';
import { writeWhole } from '../files.ts';
import { planSession } from '../studies/compare/plan.ts';
import { sweepSession, writeReports } from '../studies/compare/run.ts';
import { exitCodeOf, outcomeOf } from './failure.ts';
import { plainResult } from './output/comparison.ts';

/**
 * Options of {@link compare}. Each field is the option of `evenkeel compare` with that name.
 *
 * @example `const options: CompareOptions = { seeds: 5, set: { 'traffic.rate': 2_000 } }`
 */
export interface CompareOptions {
  /** A number of seeds, or the seeds themselves; by default what the scenario says. */
  readonly seeds?: number | readonly number[] | 'auto';
  /** Names of variants; by default all. */
  readonly variants?: readonly string[];
  /** Other values for paths of the scenario: `{ 'traffic.rate': 500 }`. */
  readonly set?: Readonly<Record<string, unknown>>;
  /** Maximum number of worker threads; one per core by default. */
  readonly jobs?: number;
  /** Folder for records and reports. */
  readonly out?: string;
  /** Folder that keeps the records of trials, so that only what changed is run; false to run all. */
  readonly cache?: string | false;
  /** Aborts the comparison. It rejects, or returns an incomplete result if some trials have finished. */
  readonly signal?: AbortSignal;
  /** Called after each trial. */
  readonly onTrial?: (finished: number, planned: number) => void;
}

/**
 * The output of `evenkeel compare --json`, and the exit code that the command would have.
 *
 * @example `const headline = ({ answer }: CompareResult) => answer?.sentence`
 */
export type CompareResult = ReturnType<typeof plainResult> & { readonly exitCode: number };

/**
 * Runs the variants of a scenario and writes the report, as `evenkeel compare` does.
 *
 * @param scenario - A name in the catalogue, the path of a file, or the scenario itself as plain data. That is written beside the results,
 * so that the commands in the report repeat its runs.
 * @throws Error that names the first mistake in scenario or options
 *
 * @example
 * ```ts
 * import { compare } from 'evenkeel/compare';
 *
 * const { answer } = await compare('web-day', { variants: ['random', 'power-of-two'], seeds: 3 });
 * console.log(answer.sentence, answer.best);
 * ```
 */
export async function compare(scenario: string | ScenarioInput, options: CompareOptions = {}): Promise<CompareResult> {
  const root = process.cwd();
  const configured = { ...(await readConfig(root)), ...options };
  const { seeds, variants, set = {}, jobs, out = 'reports/out', cache = '.evenkeel', signal, onTrial } = configured;
  const run = {
    out,
    cache,
    set: overrides('--set', set),
    ...(seeds === undefined ? {} : { seeds: typeof seeds === 'number' ? checkedSeeds(seeds) : seeds }),
    ...(variants === undefined ? {} : { variants }),
    ...(jobs === undefined ? {} : { jobs }),
  };
  const reference = typeof scenario === 'string' ? scenario : await written(root, out, scenario);
  const session = await planSession(root, reference, run);
  let planned = 0;
  const progress = {
    onStart: (trials: number) => {
      planned = trials;
    },
    onTrial: (_: unknown, finished: number) => onTrial?.(finished, planned),
  };
  const trials = await sweepSession(root, session, run, progress, signal ?? new AbortController().signal);
  const report = await writeReports(root, trials, run);
  return { ...plainResult(root, { ...trials, report }), exitCode: exitCodeOf(outcomeOf(trials)) };
}

function checkedSeeds(count: number): readonly number[] {
  if (!Number.isInteger(count) || count < 1)
    throw new UserError(`seeds: found ${count}; accepted: 1 or more, or a list`);
  return firstSeeds(count);
}

/** Writes a scenario that has no file, and gives its path. */
async function written(root: string, out: string, scenario: ScenarioInput): Promise<string> {
  const text = JSON.stringify(
    scenario,
    (field, value) => {
      if (typeof value === 'function')
        throw new UserError(
          `scenario: found a function in '${field}'; accepted: plain data, and algorithms by the path of their file`,
        );
      return typeof value === 'string' && /^\.\.?\//.test(value) ? resolve(root, value) : value;
    },
    2,
  );
  const file = join(out, `${/^[\w-]+$/.test(scenario.name) ? scenario.name : 'scenario'}.json`);
  await writeWhole(resolve(root, file), text);
  return file;
}
