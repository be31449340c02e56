import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { escapeMarkdown } from '../../../reports/export/markdown.ts';
import { hasBaselines } from '../../../reports/gate/baseline.ts';
import { gateMarkdown } from '../../../reports/gate/output/markdown.ts';
import { formatForTerminal, githubAnnotations } from '../../../reports/gate/output/terminal.ts';
import { bencherJson, githubBenchmarkJson } from '../../../reports/gate/output/trackers.ts';
import { requireReplaceable } from '../../base/files.ts';
import { isPackaged } from '../../installation.ts';
import { type GateRun, gateAgainstBaselines } from '../../studies/gate/against-baselines.ts';
import { gateAgainstRevision } from '../../studies/gate/against-revision.ts';
import { clearEarlierFailure, TRAITS_PAGE, writeGateReports } from '../../studies/gate/reports.ts';
import { DEFAULT_FOLDERS, planSuite, type Suite, suiteRun } from '../../studies/gate/suite.ts';
import { exitCodeOf } from '../failure.ts';
import { jobsOption, parseNames, withCacheOptions } from '../options.ts';
import { printTrialShardFolder } from '../output/comparison.ts';
import {
  type ResultFileOptions,
  validateResultFilePaths,
  withResultFileOptions,
  writeResultFiles,
} from '../output/result-files.ts';
import { runTrials } from '../run-comparison.ts';
import { shardOption } from '../shard-option.ts';
import { acceptCommand } from './accept.ts';
import { historyCommand } from './history.ts';
import { powerCommand } from './power.ts';
import { type SuiteFlags, withRunner } from './runner.ts';

interface GateOptions extends SuiteFlags, ResultFileOptions {
  readonly against?: string;
  readonly ifBaselines?: true;
  readonly wallClock: boolean;
  readonly report?: true;
  readonly verbose?: true;
}

export function gateCommand(): Command {
  const command = withResultFileOptions(withSuiteOptions(new Command('gate')))
    .description(
      'run the gate suite and compare it with the committed baselines; exits 1 if a figure or a trait regressed, 2 if it cannot judge, 3 or 4 if a check of correctness or liveness is violated',
    )
    .option(
      '--against <revision>',
      'run another revision and compare with it instead of the baselines; also compare the cost of custom algorithms, and in a checkout of evenkeel its own speed',
    )
    // A skipped gate has no result to print as JSON.
    .addOption(
      new Option('--if-baselines', 'if the project has no baseline at all, run nothing and exit 0').conflicts([
        'against',
        'json',
      ]),
    )
    .option('--no-wall-clock', 'with --against: compare no costs or speeds, only what runs in virtual time')
    .option('--verbose', 'if the gate fails, print every row instead of the ten that matter most')
    .option('--json', 'print the result as JSON (schema: reports/gate/result.schema.json)')
    .option('--bencher <file>', 'write the figures in Bencher Metric Format version 1, too')
    .option('--bencher-v0 <file>', 'the same in version 0, for older Bencher projects')
    .option('--github-benchmark <file>', 'write the figures for github-action-benchmark (customSmallerIsBetter), too')
    .option('--report', 'play every variant, and write the HTML report of every scenario, not only of those that fail')
    .addOption(shardOption().conflicts(['against', 'merge']))
    .action((options: GateOptions) => gate(process.cwd(), options))
    .addCommand(withSuiteOptions(acceptCommand()))
    .addCommand(withBaselineOptions(historyCommand()));
  return isPackaged ? command : command.addCommand(powerCommand());
}

async function gate(root: string, options: GateOptions): Promise<void> {
  if (options.ifBaselines && !(await hasBaselines(resolve(root, options.baselines)))) {
    const skipped = `gate skipped: found no baseline in ${options.baselines}`;
    process.stderr.write(`${skipped}\n`);
    return writeResultFiles(root, {}, { markdown: () => `## ${escapeMarkdown(skipped)}\n` });
  }
  await validateResultFilePaths(root, options, options.baselines);
  requireReplaceable(resolve(root, options.out, TRAITS_PAGE), 'page');
  const suite = await planSuite(root, options);
  if (options.shard !== undefined) {
    await runShard(root, suite, options);
    return clearEarlierFailure(root, suite, options.out);
  }
  const judged = await withRunner(root, options, (runner) =>
    options.against === undefined
      ? gateAgainstBaselines(root, suite, options, runner)
      : gateAgainstRevision(root, options.against, suite, options, runner),
  );
  await clearEarlierFailure(root, suite, options.out, judged?.runs);
  if (judged === undefined) return;
  const result = { ...judged.result, reports: await writeGateReports(root, judged, options) };
  process.exitCode = exitCodeOf({ verdict: result.verdict });
  await writeOutputs(root, { ...judged, result }, options);
}

async function writeOutputs(root: string, { runs, result }: GateRun, options: GateOptions): Promise<void> {
  process.stdout.write(
    options.json === true ? `${JSON.stringify(result, null, 2)}\n` : formatForTerminal(result, options.verbose),
  );
  await writeResultFiles(root, options, {
    junit: async () => (await import('../../../reports/gate/output/junit.ts')).junitXml(result),
    markdown: () => gateMarkdown(result),
    bencher: () => bencherJson(runs.map(suiteRun), 1),
    bencherV0: () => bencherJson(runs.map(suiteRun), 0),
    githubBenchmark: () => githubBenchmarkJson(runs.map(suiteRun)),
  });
  // Write annotations to stderr, which GitHub also reads, so that stdout holds only the result.
  if (process.env['GITHUB_ACTIONS'] === 'true')
    for (const line of githubAnnotations(result)) process.stderr.write(`${line}\n`);
}

/** Runs one shard of every scenario. The verdict needs all shards, so it comes with the merge. */
async function runShard(root: string, { plans }: Suite, options: GateOptions): Promise<void> {
  for (const planned of plans) {
    const trials = await runTrials(root, planned, options);
    if (!trials.complete) return;
    printTrialShardFolder(root, trials);
  }
}

function withSuiteOptions(command: Command): Command {
  return withBaselineOptions(withCacheOptions(command))
    .option('--suite <dir>', 'folder of the gate scenarios', DEFAULT_FOLDERS.suite)
    .option(
      '--merge <folders...>',
      'read the trials from the output folders of all --shard runs; run only the further seeds of a second look',
    )
    .addOption(jobsOption())
    .option('--quiet', 'print no progress');
}

function withBaselineOptions(command: Command): Command {
  return command
    .option('--baselines <dir>', 'folder of the baselines', DEFAULT_FOLDERS.baselines)
    .option('--only <scenarios>', 'only these scenarios of the suite, comma-separated', parseNames)
    .option('--out <dir>', 'folder for records and reports', 'reports/out/gate');
}
