import { Command } from 'commander';
import { planSession } from '../../studies/compare/plan.ts';
import { type RunOptions, withRunOptions } from '../options.ts';
import { comparisonText, printJson } from '../output/comparison.ts';
import { openReport } from '../output/open-report.ts';
import { runSession } from '../session.ts';
import { reportInputFiles, watch } from './watch.ts';

export function runCommand(): Command {
  const command = new Command('run')
    .description('run scenarios, by default with seed 1, and write their records and reports')
    .argument('<scenario...>', 'names that `list` shows, or paths of files');
  return withRunOptions(command, 'reports/out/runs').action(
    async (references: readonly string[], options: RunOptions) => {
      const root = process.cwd();
      if (options.watch) return watch(root);
      reportInputFiles([options.trace, options.cluster, options.failures]);
      // All of them are checked before the first one runs.
      const sessions = [];
      for (const reference of references) sessions.push(await planSession(root, reference, options, 1));
      const results = [];
      for (const session of sessions) {
        const result = await runSession(root, session, options);
        results.push(result);
        if (options.json !== true) process.stdout.write(comparisonText(root, result, { verbose: true }));
        if (options.open) await openReport(result.report);
        if (!result.complete) break;
      }
      if (options.json === true) printJson(root, results);
    },
  );
}
