import { basename, dirname, join, resolve } from 'node:path';
import { failurePage, traitsPage } from '../../../reports/gate/output/page.ts';
import type { GateReport } from '../../../reports/gate/result.ts';
import { failingFigures } from '../../../reports/gate/words.ts';
import { hasIndex, writeIndex } from '../../../reports/page/index-page.ts';
import { removeGeneratedFile, writeGeneratedFile } from '../../base/files.ts';
import { displayPath } from '../../experiment/scenario/file/find.ts';
import { writeReports } from '../compare/run.ts';
import type { GateRun } from './against-baselines.ts';
import type { Look } from './second-look.ts';
import type { SuiteOptions } from './suite.ts';

export const TRAITS_PAGE = 'traits.html';

/**
 * Writes the HTML reports and returns their paths. Each takes a second, so by default only failing scenarios get one.
 */
export async function writeGateReports(
  root: string,
  { runs, looks, worse, result }: GateRun,
  options: SuiteOptions & { readonly report?: true },
): Promise<readonly string[]> {
  const out = resolve(root, options.out);
  await clearEarlierFailure(out);
  const failed = new Set([...failingFigures(result), ...result.violated].map(({ scenario }) => scenario));
  const pages: string[] = [];
  for (const { trials, measurement } of runs) {
    if (options.report !== true && !failed.has(measurement.scenario)) continue;
    const report = await writeReports(root, trials, options);
    const look = looks.find(({ run }) => run.measurement.scenario === measurement.scenario);
    pages.push(look && failed.has(measurement.scenario) ? await writeFailurePage(result, look, report) : report);
  }
  if (worse.length > 0) {
    pages.push(resolve(out, TRAITS_PAGE));
    await writeGeneratedFile(resolve(out, TRAITS_PAGE), 'page', await traitsPage(result, worse));
  }
  if (pages.length > 0) await writeIndex(out);
  return pages.map((page) => displayPath(root, page));
}

/** Forgets an earlier failure, once the suite has run again. Its trials have already removed their scenarios' pages. */
export async function clearEarlierFailure(out: string): Promise<void> {
  removeGeneratedFile(join(out, TRAITS_PAGE), 'page');
  if (hasIndex(out)) await writeIndex(out);
}

/** Writes the page beside the scenario's report, and returns its path. */
async function writeFailurePage(result: GateReport, { run, base, records }: Look, report: string): Promise<string> {
  const page = join(dirname(report), 'gate.html');
  const runs = { comparison: run.trials.comparison, before: records, now: run.trials.records };
  const sides = { baseline: base?.measurement, now: run.measurement, runs };
  await writeGeneratedFile(page, 'page', await failurePage(result, sides, basename(report)));
  return page;
}
