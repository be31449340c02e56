import { resolve } from 'node:path';
import { Command } from 'commander';
import { mergeShards } from '../../experiment/runner/merge-shards.ts';
import { writeReports } from '../../studies/compare/run.ts';
import { outcomeOf, setExitCode } from '../failure.ts';
import { verboseOption } from '../options.ts';
import { claimResultFiles, type ResultFiles, withResultFiles } from '../output/result-files.ts';
import { presentComparisons } from './compare.ts';

export function mergeCommand(): Command {
  return withResultFiles(new Command('merge'))
    .description('merge the shards of a comparison; the result equals that of an unsharded run')
    .argument('<folder...>', 'the output folders of all runs of compare --shard')
    .option(
      '--out <dir>',
      'folder for records and reports; replaces earlier results of the same scenario',
      'reports/out',
    )
    .addOption(verboseOption())
    .option('--json', 'print the result as JSON')
    .action(async (folders: readonly string[], options: ResultFiles & { out: string; json?: true }) => {
      const root = process.cwd();
      await claimResultFiles(root, options);
      const merged = await mergeShards(
        folders.map((folder) => resolve(root, folder)),
        resolve(root, options.out),
      );
      const results = [];
      for (const part of merged) {
        const trials = { ...part, complete: true };
        results.push({ ...trials, report: await writeReports(root, trials, options) });
      }
      await presentComparisons(root, results, options);
      for (const result of results) setExitCode(outcomeOf(result));
    });
}
