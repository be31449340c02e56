import { readFileSync } from 'node:fs';
import { resetSVGDefIds } from 'vega';
import { describe, expect, it } from 'vitest';
import { summariseSteps } from '../../sim/record/moves/steps.ts';
import { buildScorecard } from '../compare/statistics/scorecard.ts';
import { indexTrials } from '../compare/statistics/trials.ts';
import { pageStyle } from '../page/document/style.ts';
import { drawChart } from '../page/figures/draw.ts';
import { standaloneSvg } from '../page/figures/standalone.ts';
import { syntheticComparison } from '../testdata/synthetic.ts';
import { CHARTS } from './all.ts';
import { defaultViewSelection } from './data/model.ts';
import { pageData } from './data/page-data.ts';

const { comparison, records: made } = syntheticComparison({ variants: ['ring-hash', 'p2c'], seeds: 3, buckets: 50 });
const records = made.map((record) => {
  const deliveries = record.ledger.entries.map(({ cause, from, to, bytes, startMs, endMs }) => {
    const fault = record.faults.find(({ kind }) => kind === (cause === 'repair' ? 'crash' : cause));
    const bytesBySource = new Map([[cause === 'repair' ? 'data-1' : from, bytes]]);
    return {
      eventMs: fault?.startMs ?? null,
      to,
      cause,
      startMs,
      endMs: endMs ?? startMs,
      bytes,
      transfers: 1,
      bytesBySource,
    };
  });
  return { ...record, moveSteps: summariseSteps(deliveries) };
});
const page = pageData(indexTrials(comparison, records), buildScorecard(comparison, records));

/** `npm run generate -- gallery` rewrites the pictures and the last section of reports/README.md. */
describe('gallery', async () => {
  const style = await pageStyle();
  const colourOf = (property: string) => new RegExp(`${property}: (#\\w+);`).exec(style)?.[1] ?? '';

  it.each(CHARTS.map((chart) => ({ id: chart.id, chart })))('shows $id as it is drawn', async ({ id, chart }) => {
    resetSVGDefIds();
    const { svg } = await drawChart(chart, page);
    expect(chart.drawable(page)).toBe(true);
    expect(svg).toMatch(/^<svg role="img" aria-label="/);
    expect(svg).not.toMatch(/NaN|undefined|Infinity|null/);
    const choice = defaultViewSelection(page, 900);
    const lines = standaloneSvg(svg, { chart, page, choice, colourOf }).replaceAll('><', '>\n<');
    expect(lines).not.toMatch(/var\(|NaN|(fill|stroke)=""/);
    await expect(`${lines}\n`).toMatchFileSnapshot(`../testdata/chart-${id}.svg`);
  });

  it('names every picture and its question', async () => {
    const choice = defaultViewSelection(page, 900);
    const entries = CHARTS.map(
      (chart) => `### ${chart.title(page, choice)}\n\n![${chart.id}](testdata/chart-${chart.id}.svg)\n`,
    );
    const [manual] = readFileSync(new URL('../README.md', import.meta.url), 'utf8').split('## Gallery');
    const text = `${manual}## Gallery\n\nEvery chart, drawn from made-up records. Written by \`npm run generate -- gallery\`; the tests compare it.\n\n${entries.join('\n')}`;
    await expect(text).toMatchFileSnapshot('../README.md');
  });
});
