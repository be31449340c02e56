import { expect, it } from 'vitest';
import { defaultViewSelection } from '../../charts/data/model.ts';
import { pageData } from '../../charts/data/page-data.ts';
import { buildScorecard } from '../../compare/statistics/scorecard.ts';
import { indexTrials } from '../../compare/statistics/trials.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { fromFragment, toFragment, type ViewState } from './link.ts';

const { comparison, records } = syntheticComparison({ variants: ['a&b=c', 'p2c'], seeds: 1, buckets: 20 });
const page = pageData(indexTrials(comparison, records), buildScorecard(comparison, records));
const usual = defaultViewSelection(page, 600);

it('says nothing of a page as it opens', () => {
  expect(toFragment(page, { name: '', choice: usual, filter: '', theme: '' })).toBe('');
  expect(fromFragment(page, '#load', 600)).toEqual({ name: '', choice: usual, filter: '', theme: '' });
});

it('leads back to the same view', () => {
  const view: ViewState = {
    name: 'latency',
    choice: {
      ...usual,
      variant: 1,
      from: 60,
      to: 90.5,
      at: 72,
      node: 'data-3',
      heat: 'queue',
      role: 'gateway',
      operation: 'put',
    },
    filter: 'node:3 "partition 37" #&=',
    theme: 'dark',
  };
  expect(fromFragment(page, `#${toFragment(page, view)}`, 600)).toEqual(view);
  const other = { ...view, choice: { ...usual, heat: 'queue' as const }, theme: '' };
  expect(fromFragment(page, `#${toFragment(page, other)}`, 600)).toEqual(other);
});

it('ignores invalid values', () => {
  for (const odd of [
    'window=90-60',
    'window=0-9999',
    'at=-1',
    'at=x',
    'variant=none',
    'node=none',
    'heat=cold',
    'theme=<b>',
  ])
    expect(fromFragment(page, `#${odd}`, 600)).toEqual({ name: '', choice: usual, filter: '', theme: '' });
});

it('zooms to the event of a link, with some time around it', () => {
  expect(fromFragment(page, '#from-ms=100000&to-ms=150000', 600).choice).toMatchObject({ from: 55, to: 195 });
  expect(fromFragment(page, '#from-ms=290000&to-ms=900000', 600).choice).toMatchObject({ from: 245, to: 300 });
});
