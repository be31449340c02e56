import { resolve } from 'node:path';
import { resetSVGDefIds } from 'vega';
import { writeGeneratedFile } from '../../sim/base/files.ts';
import { CHARTS } from '../charts/all.ts';
import { decideObjectives } from '../compare/answer.ts';
import { NODE_STATE_PATTERNS } from './chart-legend.ts';
import { scriptedPage } from './document/scripted-page.ts';
import { drawChart, type RenderedChart } from './figures/draw.ts';
import { html } from './html.ts';
import { summaryJsonScript } from './index-page.ts';
import { reportBody } from './layout.ts';
import { type ReportInput, selectReportContent } from './parts.ts';

/**
 * Writes the report of a comparison as one self-contained HTML file, which can be read without scripts. The write is
 * atomic, and creates the folder if necessary.
 *
 * @returns The absolute path, and the size in bytes.
 * @throws Error if there are no records, or if they belong to another comparison.
 */
export async function writeReport(input: ReportInput, outFile: string): Promise<{ path: string; bytes: number }> {
  const path = resolve(outFile);
  const page = await renderReport(input);
  await writeGeneratedFile(path, 'page', page);
  return { path, bytes: Buffer.byteLength(page) };
}

/** Renders the HTML of a report without writing it to a file. */
export async function renderReport(input: ReportInput): Promise<string> {
  const parts = selectReportContent(input);
  const { comparison, records, scorecard, answer, page, films } = parts;
  // Vega numbers clip paths per process. The reset makes a page's bytes independent of earlier pages.
  resetSVGDefIds();
  const drawings = new Map<string, RenderedChart>();
  for (const chart of CHARTS) if (chart.drawable(page)) drawings.set(chart.id, await drawChart(chart, page));

  const content = await reportBody(parts, drawings);
  const specs = Object.fromEntries([...drawings].map(([id, { spec }]) => [id, spec]));
  const summary = summaryJsonScript({
    scenario: comparison.scenario,
    question: records[0]?.scenario.question ?? '',
    verdict: answer.headline,
    failures: answer.failures.filter(({ kind }) => kind !== 'missed').length,
    isMissedByAll: decideObjectives(answer) === 'unmet',
    variants: scorecard.variants.length,
    seeds: scorecard.seeds.length,
    hasDropped: scorecard.dropped.length > 0,
  });
  return scriptedPage(comparison.scenario, html`${NODE_STATE_PATTERNS}${content}${summary}`, {
    page,
    films,
    specs,
  });
}
