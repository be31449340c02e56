import { readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { failurePage, traitsPage } from '../../../reports/gate/output/page.ts';
import { failingFigures } from '../../../reports/gate/words.ts';
import { removeGeneratedFile, writeGeneratedFile } from '../../base/files.ts';
import { displayPath } from '../../experiment/scenario/file/find.ts';
import { type ComparisonTrials, writeReports } from '../compare/run.ts';
import { findReportIndex } from '../report-index.ts';
import type { GateRun } from './against-baselines.ts';
import type { Look } from './second-look.ts';
import type { Suite, SuiteOptions, SuiteTrials } from './suite.ts';

export const TRAITS_PAGE = 'traits.html';
const FAILURE_PAGE = 'gate.html';

/**
 * Writes the HTML reports and returns their paths. Each takes a second, so by default only failing scenarios get one.
 */
export async function writeGateReports(
  root: string,
  { runs, looks, worse, result }: GateRun,
  options: SuiteOptions & { readonly report?: true },
): Promise<readonly string[]> {
  const index = await findReportIndex(root, options.out);
  const traits = resolve(root, options.out, TRAITS_PAGE);
  if (worse.length > 0)
    await writeGeneratedFile(traits, 'page', await traitsPage(result, worse, index.linkFrom(dirname(traits))));
  const failed = new Set([...failingFigures(result), ...result.violated].map(({ scenario }) => scenario));
  const pages: string[] = [];
  for (const { trials, measurement } of runs) {
    if (trials === undefined || (options.report !== true && !failed.has(measurement.scenario))) continue;
    const report = await writeReports(root, trials, options);
    const look = looks.find(({ run }) => run.measurement.scenario === measurement.scenario);
    if (look?.run.trials === undefined || !failed.has(measurement.scenario)) {
      pages.push(report);
      continue;
    }
    const page = join(dirname(report), FAILURE_PAGE);
    const links = {
      report: basename(report),
      index: index.linkFrom(dirname(page)),
      traits: worse.length > 0 ? `../${TRAITS_PAGE}` : undefined,
    };
    await writeGeneratedFile(page, 'page', await failurePage(result, sidesOf(look, look.run.trials), links));
    pages.push(page);
  }
  await index.renew();
  return [...pages, ...(worse.length > 0 ? [traits] : [])].map((page) => displayPath(root, page));
}

/**
 * Forgets an earlier failure, once the suite has run again. The trials have removed the pages of their own scenarios,
 * but no trial removes the page of the traits, or that of a scenario that has left the suite or needed no trials.
 */
export async function clearEarlierFailure(
  root: string,
  { names }: Suite,
  out: string,
  runs: readonly SuiteTrials[] = [],
): Promise<void> {
  const folder = resolve(root, out);
  removeGeneratedFile(join(folder, TRAITS_PAGE), 'page');
  for (const { measurement } of runs.filter(({ trials }) => trials === undefined))
    removeGeneratedFile(join(folder, measurement.scenario, FAILURE_PAGE), 'page');
  for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => []))
    if (entry.isDirectory() && !names.includes(entry.name))
      removeGeneratedFile(join(folder, entry.name, FAILURE_PAGE), 'page');
  await (await findReportIndex(root, out)).renew();
}

function sidesOf({ run, base, records }: Look, trials: ComparisonTrials) {
  const runs = { comparison: trials.comparison, before: records, now: trials.records };
  return { baseline: base?.measurement, now: run.measurement, runs };
}
