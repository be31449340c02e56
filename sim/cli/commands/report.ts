import { dirname, join, resolve } from 'node:path';
import { Command } from 'commander';
import { findPlaygroundLink } from '../../../reports/page/playground-link.ts';
import { writeReport } from '../../../reports/page/report.ts';
import type { ComparisonResult } from '../../studies/compare/run.ts';
import { readStoredResult } from '../../studies/compare/stored-result.ts';
import { findReportIndex } from '../../studies/report-index.ts';
import { verboseOption } from '../options.ts';
import { comparisonText, printComparisonsAsJson } from '../output/comparison.ts';
import { openOption, openReport } from '../output/open-report.ts';

export function reportCommand(): Command {
  return new Command('report')
    .description('rebuild the answer and the report of a finished comparison from its records')
    .argument('<folder...>', 'folders with a comparison.json, such as reports/out/demo')
    .addOption(openOption())
    .addOption(verboseOption())
    .option('--json', 'print the result as JSON')
    .option('--quiet', 'print nothing but errors')
    .action(async (folders: readonly string[], options: { quiet?: true; open?: true; verbose?: true; json?: true }) => {
      const root = process.cwd();
      const results: ComparisonResult[] = [];
      for (const path of folders) {
        const folder = resolve(root, path);
        const { comparison, records } = await readStoredResult(folder);
        const report = join(folder, 'report.html');
        const index = await findReportIndex(root, dirname(folder));
        const links = { playground: findPlaygroundLink(folder), index: index.linkFrom(folder) };
        await writeReport({ comparison, records, ...links }, report);
        await index.renew();
        const result = { comparison, records, folder, report, complete: comparison.interrupted === undefined };
        if (options.json) results.push(result);
        else if (!options.quiet) process.stdout.write(comparisonText(root, result, options));
        if (options.open) await openReport(report);
      }
      if (options.json) printComparisonsAsJson(root, results);
    });
}
