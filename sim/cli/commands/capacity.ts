import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { UserError } from '../../base/errors.ts';
import { checkOutputFolder, STUDY_FILES } from '../../base/files.ts';
import { expm1, log1p } from '../../base/math.ts';
import { withTrialRunner } from '../../experiment/runner/trial-runner.ts';
import { capacityStudy } from '../../studies/capacity/answer.ts';
import { planCapacity } from '../../studies/capacity/plan.ts';
import type { CapacityResult } from '../../studies/capacity/result.ts';
import { capacityFigures, missesCapacityGoal } from '../../studies/capacity/result.ts';
import { type SearchOptions, searchCapacity } from '../../studies/capacity/search.ts';
import { runnerOptionsOf } from '../../studies/compare/run.ts';
import { setExitCode } from '../failure.ts';
import { interruptible } from '../interrupt.ts';
import { parsePositive, withScenarioOptions } from '../options.ts';
import { capacityProgress } from '../output/capacity-progress.ts';
import { presentStudy, reproducibleCommandLine, type StudyOptions, withStudyOptions } from '../output/study.ts';

interface CapacityOptions extends SearchOptions, StudyOptions {
  /** The growth rate as separate words, since a shell splits `5 %/month` at the space. */
  readonly growth?: readonly string[];
  readonly currentRate?: number;
}

export function capacityCommand(): Command {
  const command = new Command('capacity')
    .description('find the load that the cluster carries within its objectives, or the data nodes that a load needs')
    .argument('<scenario>', 'a name that `list` shows, or the path of a file')
    .option(
      '--rate <n>',
      'find the number of data nodes needed for this mean rate of requests per second',
      parsePositive,
    )
    .addOption(
      new Option('--lose <target>', 'search with these servers down, such as zone:a or rack:a/1').conflicts('failures'),
    )
    .option('--with-faults', "play the scenario's faults, too")
    .addOption(new Option('--growth <percent...>', 'say when the cluster is full, such as 5%/month').conflicts('rate'))
    .option(
      '--current-rate <n>',
      "mean requests per second today; by default the scenario's or the log's",
      parsePositive,
    );
  return withStudyOptions(withScenarioOptions(command)).action(capacity);
}

async function capacity(reference: string, options: CapacityOptions, command: Command): Promise<void> {
  const root = process.cwd();
  const perMonth = options.growth && monthlyGrowth(options.growth.join(' '));
  if (options.currentRate !== undefined && perMonth === undefined)
    throw new UserError('--current-rate: found no --growth; accepted: both together');
  if (options.seeds?.length === 1)
    throw new UserError('--seeds: found one, which gives no interval; accepted: 2 or more, or auto');
  const plan = await planCapacity(root, reference, options);
  const { name } = plan.planned.loaded.scenario;
  await checkOutputFolder(resolve(root, options.out, name), STUDY_FILES);
  const progress = capacityProgress(plan, options);
  const found = await interruptible((interrupt) =>
    withTrialRunner(runnerOptionsOf(root, options), interrupt, (run, probe) =>
      searchCapacity(root, plan, run, options, progress.onState, probe),
    ).finally(progress.onEnd),
  );
  const growth = perMonth === undefined ? undefined : { perMonth, fromRate: options.currentRate ?? plan.currentRate };
  const result: CapacityResult = {
    ...plan,
    ...found,
    scenario: name,
    current: plan.planned.current,
    easiest: plan.levels[0] ?? 0,
    growth,
  };
  await presentStudy(
    root,
    name,
    capacityStudy(result, reproducibleCommandLine(command)),
    capacityFigures(result),
    options,
  );
  setExitCode({ ...found, missesGoal: missesCapacityGoal(result) });
}

const PER_MONTH: Readonly<Record<string, number>> = {
  day: 365.25 / 12,
  week: 365.25 / 84,
  month: 1,
  quarter: 1 / 3,
  year: 1 / 12,
};

/** Parses a growth rate into a fraction per month: `5 %/month` gives 0.05, and so, roughly, does `80%/year`. */
export function monthlyGrowth(text: string): number {
  const [, percent = '', period = ''] = /^([\d.,]+) *% *(?:\/|per |a ) *(\w+)$/.exec(text.trim().toLowerCase()) ?? [];
  const share = expm1(log1p(Number(percent.replace(',', '.')) / 100) * (PER_MONTH[period] ?? Number.NaN));
  if (share > 0) return share;
  throw new UserError(
    `--growth: found '${text}'; accepted: a percentage above 0 per ${Object.keys(PER_MONTH).join(', ')}, such as 5%/month`,
  );
}
