import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { writeIndex } from '../../../reports/page/index-page.ts';
import { playgroundIn } from '../../../reports/page/playground-link.ts';
import { writeReport } from '../../../reports/page/report.ts';
import { placeOf } from '../../experiment/scenario-file/find.ts';
import { readComparison } from '../../record/comparison-file.ts';
import { openOption, openReport } from '../output/open-report.ts';

export function reportCommand(): Command {
  return new Command('report')
    .description('write the report of a finished comparison again, from its records')
    .argument('<folder...>', 'folders with a comparison.json, such as reports/out/web-day')
    .addOption(openOption())
    .option('--quiet', 'print nothing but errors')
    .action(async (folders: readonly string[], options: { quiet?: true; open?: true }) => {
      const root = process.cwd();
      for (const folder of folders) {
        const { comparison, records } = await readComparison(resolve(root, folder));
        const file = join(resolve(root, folder), 'report.html');
        const { bytes } = await writeReport({ comparison, records, playground: playgroundIn(folder) }, file);
        if (options.quiet !== true) process.stdout.write(`${placeOf(root, file)}  ${Math.round(bytes / 1024)} KB\n`);
        await writeIndex(resolve(root, folder, '..'));
        if (options.open) await openReport(file);
      }
    });
}
