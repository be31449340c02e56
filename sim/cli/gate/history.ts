import { resolve } from 'node:path';
import { Command } from 'commander';
import { compactTable } from '../../../reports/export/terminal.ts';
import { type Baseline, parseBaseline, readBaselines } from '../../../reports/gate/baseline.ts';
import { historyOf, historyPage, historyTable, type Revision } from '../../../reports/gate/output/history.ts';
import { acceptHint } from '../../../reports/gate/words.ts';
import { placeOf } from '../../experiment/scenario/file/find.ts';
import { UserError } from '../../experiment/user-error.ts';
import { writeOwn } from '../../files.ts';
import { requireKnown, wholeBetween } from '../options.ts';
import { openOption, openReport } from '../output/open-report.ts';
import { git } from './git.ts';
import type { SuiteOptions } from './suite.ts';

interface HistoryOptions extends Pick<SuiteOptions, 'baselines' | 'only' | 'out' | 'json'> {
  readonly last: number;
  readonly open?: true;
}

const MAX_COMMITS = 500;

export function historyCommand(): Command {
  return new Command('history')
    .description('plot each figure over the git log of the baselines; runs no trial')
    .option('--last <n>', 'commits to read for each scenario', wholeBetween(1, MAX_COMMITS), 50)
    .option('--json', 'print the points as JSON')
    .addOption(openOption())
    .action((_own: unknown, self: Command) => showHistory(process.cwd(), self.optsWithGlobals<HistoryOptions>()));
}

async function showHistory(root: string, options: HistoryOptions): Promise<void> {
  const { scenarios, notes } = await readHistory(root, options);
  const page = resolve(root, options.out, 'history.html');
  await writeOwn(page, 'page', await historyPage(scenarios, notes));
  const report = placeOf(root, page);
  const { head, rows } = historyTable(scenarios);
  const lines = [compactTable(head, rows), ...notes.map((note) => `note    ${note}`), `report  ${report}`];
  process.stdout.write(`${options.json ? JSON.stringify({ scenarios, notes, report }, null, 2) : lines.join('\n')}\n`);
  if (options.open) await openReport(page);
}

/** @throws UserError if the folder holds no baseline, or git has no log for it */
export async function readHistory(root: string, { baselines, only, last }: Omit<HistoryOptions, 'out'>) {
  const folder = resolve(root, baselines);
  const current = await readBaselines(folder);
  if (current.size === 0) throw new UserError(`no baseline in ${baselines}; ${acceptHint()}`);
  requireKnown('--only', only, [...current.keys()]);
  const isShallow = await git(folder, 'rev-parse', '--is-shallow-repository', 'HEAD').catch(() => {
    throw new UserError(`--baselines: found no git log for '${baselines}'; accepted: a committed folder`);
  });
  const notes = isShallow.startsWith('true') ? ['The clone is shallow; git fetch --unshallow gets older commits.'] : [];
  const scenarios = [];
  for (const [scenario, baseline] of current) {
    if (only?.includes(scenario) === false) continue;
    const { revisions, skipped } = await readBaselineRevisions(folder, baseline, last);
    if (skipped > 0) notes.push(`${scenario}: left out ${skipped} of its commits, which hold no readable baseline.`);
    scenarios.push(historyOf(scenario, revisions));
  }
  return { scenarios, notes };
}

async function readBaselineRevisions(folder: string, current: Baseline, last: number) {
  const file = `./${current.measurement.scenario}.json`;
  const log = await git(folder, 'log', `-${last}`, '--first-parent', '--reverse', '--format=%h', '--', file);
  const commits = log.split('\n').filter(Boolean);
  const revisions: Revision[] = [];
  for (const commit of commits) {
    // At that commit the baseline may have been deleted, badly merged, or in an older format.
    const baseline = await git(folder, 'show', `${commit}:${file}`)
      .then((text) => parseBaseline(file, text))
      .catch(() => undefined);
    if (baseline !== undefined) revisions.push({ commit, baseline });
  }
  const skipped = commits.length - revisions.length;
  if (revisions.at(-1)?.baseline.digest !== current.digest)
    revisions.push({ commit: 'uncommitted', baseline: current });
  return { revisions, skipped };
}
