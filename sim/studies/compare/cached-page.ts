import { createHash } from 'node:crypto';
import { pageScripts } from '../../../reports/page/document/bundle.ts';
import { pageStyle } from '../../../reports/page/document/style.ts';
import type { ReportInput } from '../../../reports/page/parts.ts';
import { builtProgramDigests } from '../../experiment/runner/program.ts';
import { TrialCache } from '../../experiment/runner/trial-cache.ts';
import { programFolder } from '../../installation.ts';

/**
 * Renders a report's HTML. The page is a pure function of its input and the program, so it is kept in the trial cache.
 *
 * @param program - The folder of the built program. Without a build there is no digest, and so no caching.
 */
export async function renderReportCached(
  input: ReportInput,
  folder?: string,
  program = programFolder,
): Promise<string> {
  // The chart libraries take half a second to load, so they are imported only on a cache miss.
  const render = async () => (await import('../../../reports/page/report.ts')).renderReport(input);
  if (folder === undefined || program === undefined) return render();
  // A cache that cannot be written needs no warning here, since running the trials has already given one.
  const cache = new TrialCache(folder, () => {});
  const key = await pageCacheKey(input, program);
  const known = await cache.find(key);
  if (known !== undefined) return known;
  const page = await render();
  await cache.keep([[key, page]]);
  return page;
}

async function pageCacheKey({ records, ...rest }: ReportInput, program: string): Promise<string> {
  const digests = await builtProgramDigests(program);
  const hash = createHash('sha256');
  for (const part of [digests, await pageScripts(), await pageStyle(), rest, ...records])
    hash.update(JSON.stringify(part));
  return hash.digest('hex');
}
