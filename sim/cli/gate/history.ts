import { resolve } from 'node:path';
import { Command } from 'commander';
import { compactTable } from '../../../reports/export/terminal.ts';
import { historyPage, historyTable } from '../../../reports/gate/output/history.ts';
import { writeGeneratedFile } from '../../base/files.ts';
import { displayPath } from '../../experiment/scenario/file/find.ts';
import { type HistoryQuery, readHistory } from '../../studies/gate/history.ts';
import { wholeNumberParser } from '../options.ts';
import { openOption, openReport } from '../output/open-report.ts';
import type { SuiteFlags } from './runner.ts';

interface HistoryOptions extends HistoryQuery, Pick<SuiteFlags, 'out' | 'json'> {
  readonly open?: true;
}

const MAX_COMMITS = 500;

export function historyCommand(): Command {
  return new Command('history')
    .description('plot each figure over the git log of the baselines; runs no trial')
    .option('--last <n>', 'commits to read for each scenario', wholeNumberParser(1, MAX_COMMITS), 50)
    .option('--json', 'print the points as JSON')
    .addOption(openOption())
    .action((_own: unknown, self: Command) => showHistory(process.cwd(), self.optsWithGlobals<HistoryOptions>()));
}

async function showHistory(root: string, options: HistoryOptions): Promise<void> {
  const { scenarios, notes } = await readHistory(root, options);
  const page = resolve(root, options.out, 'history.html');
  await writeGeneratedFile(page, 'page', await historyPage(scenarios, notes));
  const report = displayPath(root, page);
  const { head, rows } = historyTable(scenarios);
  const lines = [compactTable(head, rows), ...notes.map((note) => `note    ${note}`), `report  ${report}`];
  process.stdout.write(`${options.json ? JSON.stringify({ scenarios, notes, report }, null, 2) : lines.join('\n')}\n`);
  if (options.open) await openReport(page);
}
