import { describe, expect, it } from 'vitest';
import { recordSchema } from '../../sim/record/schema.ts';
import { buildScorecard } from '../compare/statistics/scorecard.ts';
import { indexTrials } from '../compare/statistics/trials.ts';
import { type SyntheticOptions, syntheticComparison } from '../testdata/synthetic.ts';
import { CHARTS } from './all.ts';
import { defaultViewSelection, type PageData } from './data/model.ts';
import { pageData } from './data/page-data.ts';
import { latencyOverTime } from './latency-over-time.ts';

function page(options: SyntheticOptions): PageData {
  const { comparison, records } = syntheticComparison(options);
  return pageData(indexTrials(comparison, records), buildScorecard(comparison, records));
}

const typical = page({ seeds: 3, buckets: 60 });

describe('synthetic records', () => {
  it('pass the schema', () => {
    for (const record of syntheticComparison({ seeds: 1, buckets: 20 }).records)
      expect(recordSchema.safeParse(record).error?.issues ?? []).toEqual([]);
  });
});

describe.each(CHARTS.map((chart) => ({ id: chart.id, chart })))('chart $id', ({ chart }) => {
  it('asks a question and says what to look for', () => {
    const choice = defaultViewSelection(typical, 900);
    expect(chart.title(typical, choice)).toMatch(/\?( \(.*\))?$/);
    expect(chart.look(typical, choice).length).toBeGreaterThan(40);
  });

  it('fills the table behind it', () => {
    const rows = chart.data(typical, { ...defaultViewSelection(typical, 900), isTable: true })[chart.table.from] ?? [];
    const shown = rows.filter((row) => !('kind' in row) || row['kind'] === 'point');
    expect(shown.length).toBeGreaterThan(0);
    for (const field of Object.keys(chart.table.columns))
      expect(
        shown.some((row) => row[field] !== undefined && row[field] !== null),
        field,
      ).toBe(true);
  });
});

describe('charts', () => {
  it('hold the numbers of the record', () => {
    const { comparison, records } = syntheticComparison({ seeds: 1, buckets: 40 });
    const data = pageData(indexTrials(comparison, records), buildScorecard(comparison, records));
    const rows = latencyOverTime.data(data, { ...defaultViewSelection(data, 900), operation: 'put' })['strips'] ?? [];
    const expected = records.flatMap((record) => record.operations.find(({ op }) => op === 'put')?.series.p99Ms ?? []);
    expect(rows.filter((row) => row['kind'] === 'point').map((row) => row['p99'])).toEqual(expected);
  });

  it('are left out where there is nothing to show', () => {
    const calm = page({ variants: ['p2c'], seeds: 1, calm: true, buckets: 20, dataNodes: 3, durationMs: 2000 });
    expect(CHARTS.filter((chart) => !chart.drawable(calm)).map(({ id }) => id)).toEqual([
      'keys',
      'waterfall',
      'transfers',
    ]);
  });

  it('draw equal strips once, and keep every variant in the table', () => {
    const data = page({ seeds: 1, buckets: 20 });
    const identical = {
      ...data,
      variants: data.variants.flatMap(({ name }) => data.variants.slice(0, 1).map((first) => ({ ...first, name }))),
    };
    const captions = (of: PageData, more = {}) =>
      latencyOverTime
        .data(of, { ...defaultViewSelection(of, 900), ...more })
        ['strips']?.flatMap((row) => row['caption'] ?? []);
    expect(captions(identical)).toEqual(['ring-hash, baseline  ·  likewise all others']);
    expect(captions(identical, { isTable: true })).toEqual(captions(data));
  });
});
