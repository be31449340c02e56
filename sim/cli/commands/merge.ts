import { resolve } from 'node:path';
import { Command } from 'commander';
import { mergeShards } from '../../experiment/runner/merge-shards.ts';
import { loadScenarioOfShards } from '../../studies/causes/merged-scenario.ts';
import { writeReports } from '../../studies/compare/run.ts';
import { outcomeOf, setExitCode } from '../failure.ts';
import { noCausesOption, verboseOption } from '../options.ts';
import { progressLogger } from '../output/progress.ts';
import { type ResultFileOptions, validateResultFilePaths, withResultFileOptions } from '../output/result-files.ts';
import { addRootCauseAnalysis } from '../run-comparison.ts';
import { presentComparisons } from './compare.ts';

export function mergeCommand(): Command {
  return withResultFileOptions(new Command('merge'))
    .description('merge the shards of a comparison; the result equals that of an unsharded run')
    .argument('<folder...>', 'the output folders of all runs of compare --shard')
    .option(
      '--out <dir>',
      'folder for records and reports; replaces earlier results of the same scenario',
      'reports/out',
    )
    .addOption(noCausesOption())
    .addOption(verboseOption())
    .option('--json', 'print the result as JSON')
    .action(
      async (
        folders: readonly string[],
        options: ResultFileOptions & { out: string; causes: boolean; json?: true },
      ) => {
        const root = process.cwd();
        await validateResultFilePaths(root, options);
        const merged = await mergeShards(
          folders.map((folder) => resolve(root, folder)),
          resolve(root, options.out),
        );
        const results = [];
        for (const part of merged) {
          const plan = options.causes ? await loadScenarioOfShards(root, part) : undefined;
          if (options.causes && plan === undefined && part.records.some(({ harmed }) => harmed !== undefined))
            progressLogger(
              part.comparison.scenario,
              options,
            )('no causes are measured: its files are not here as they ran');
          const whole = { ...part, complete: true };
          const trials = plan === undefined ? whole : await addRootCauseAnalysis(plan, whole, options);
          results.push({ ...trials, report: await writeReports(root, trials, options) });
        }
        await presentComparisons(root, results, options);
        for (const result of results) setExitCode(outcomeOf(result));
      },
    );
}
