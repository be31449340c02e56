import { basename, dirname, join, resolve } from 'node:path';
import { failurePage, traitsPage } from '../../../reports/gate/output/page.ts';
import { failingFigures } from '../../../reports/gate/words.ts';
import { writeGeneratedFile } from '../../base/files.ts';
import { displayPath } from '../../experiment/scenario/file/find.ts';
import { writeReports } from '../compare/run.ts';
import type { GateRun } from './against-baselines.ts';
import type { SuiteOptions } from './suite.ts';

/**
 * Writes the HTML reports and returns their paths. Each takes a second, so by default only failing scenarios get one.
 */
export async function writeGateReports(
  root: string,
  { runs, bases, played, worse, result }: GateRun,
  options: SuiteOptions & { readonly report?: true },
): Promise<readonly string[]> {
  const failed = new Set([...failingFigures(result), ...result.violated].map(({ scenario }) => scenario));
  const paths: string[] = [];
  for (const run of runs) {
    const { scenario } = run.measurement;
    const before = played.find((each) => each.run.measurement.scenario === scenario);
    const { trials, measurement } = before?.run ?? run;
    if (options.report !== true && !failed.has(scenario)) continue;
    const report = await writeReports(root, trials, options);
    const page = failed.has(scenario) ? join(dirname(report), 'gate.html') : report;
    const records = { comparison: trials.comparison, before: before?.records ?? [], now: trials.records };
    const sides = {
      baseline: before?.measurement ?? bases.get(scenario)?.measurement,
      now: measurement,
      runs: records,
    };
    if (page !== report) await writeGeneratedFile(page, 'page', await failurePage(result, sides, basename(report)));
    paths.push(displayPath(root, page));
  }
  if (worse.length === 0) return paths;
  const page = resolve(root, options.out, 'traits.html');
  await writeGeneratedFile(page, 'page', await traitsPage(result, worse));
  return [...paths, displayPath(root, page)];
}
