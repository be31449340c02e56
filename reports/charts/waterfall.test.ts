import { parse, View } from 'vega';
import { compile } from 'vega-lite';
import { expect, it } from 'vitest';
import { buildScorecard } from '../compare/statistics/scorecard.ts';
import { indexTrials } from '../compare/statistics/trials.ts';
import { syntheticComparison } from '../testdata/synthetic.ts';
import { defaultViewSelection } from './data/model.ts';
import { pageData } from './data/page-data.ts';
import { waterfall } from './waterfall.ts';

it('draws a step that outlasts its request at its whole length', () => {
  const { comparison, records } = syntheticComparison({ variants: ['p2c'], seeds: 1, buckets: 20 });
  const page = pageData(indexTrials(comparison, records), buildScorecard(comparison, records));
  const spans = [{ parent: -1, node: 'data-1', what: 'disk read', fromMs: 100, toMs: 3_100, outcome: '' }];
  const variants = page.variants.map((variant) => ({
    ...variant,
    followed: variant.followed.slice(0, 1).map((request) => ({ ...request, latencyMs: 1_000, spans })),
  }));
  const { steps } = waterfall.data({ ...page, variants }, defaultViewSelection(page, 900));
  expect(steps).toMatchObject([
    { from: 0, to: 1_000 },
    { from: 100, awaited: 1_000, to: 3_100, took: expect.stringMatching(/^3\ss$/) },
  ]);
});

it('makes room for longer durations when other requests are chosen', async () => {
  const { comparison, records } = syntheticComparison({ variants: ['p2c'], seeds: 1, buckets: 20 });
  const page = pageData(indexTrials(comparison, records), buildScorecard(comparison, records));
  const { steps = [] } = waterfall.data(page, defaultViewSelection(page, 900));
  const view = new View(parse(compile(waterfall.spec(page)).spec), { renderer: 'none' });
  const widthWith = async (took: string) => {
    view.data(
      'steps',
      steps.map((step) => ({ ...step, took })),
    );
    return Number(/ width="(\d+)"/.exec(await view.toSVG())?.[1]);
  };
  const narrow = await widthWith('1 s');
  expect(await widthWith('677 ms')).toBeGreaterThan(narrow);
});
