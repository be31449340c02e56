import { describe, expect, it } from 'vitest';
import { recordSchema } from '../../sim/record/schema.ts';
import { buildScorecard } from '../compare/statistics/scorecard.ts';
import { indexTrials } from '../compare/statistics/trials.ts';
import { MEASURED_DAY } from '../testdata/modelled-day.ts';
import { type SyntheticOptions, syntheticComparison } from '../testdata/synthetic.ts';
import { CHARTS } from './all.ts';
import { defaultViewSelection, type PageData } from './data/model.ts';
import { omittedDataNotes } from './data/omitted-data-notes.ts';
import { pageData } from './data/page-data.ts';
import { windowsData } from './data/windows.ts';
import { heatmap } from './heatmap.ts';
import { latencyOverTime } from './latency-over-time.ts';
import { bytesMovedChart } from './moves.ts';
import { transferMatrix } from './transfer-matrix.ts';

function page(options: SyntheticOptions): PageData {
  const { comparison, records } = syntheticComparison(options);
  return pageData(indexTrials(comparison, records), buildScorecard(comparison, records));
}

const typical = page({ seeds: 3, buckets: 60 });
const withWindows = { ...typical, windows: windowsData([{ longRun: MEASURED_DAY, figures: {} }], []) };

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
    const rows = chart.data(withWindows, defaultViewSelection(withWindows, 900))[chart.table.from] ?? [];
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

  it('state the bytes moved of the scorecard, and how many of them came after the time axis', () => {
    const { comparison, records } = syntheticComparison({ seeds: 1, buckets: 40 });
    const inAxis = records.map(({ ledger }) =>
      Object.values(ledger.movedBytes).reduce((sum, series) => sum + series.reduce((s, v) => s + v, 0), 0),
    );
    const longer = records.map((record, i) => {
      const value = (inAxis[i] ?? 0) + 3e6;
      const bytesMoved = { label: 'bytes', unit: 'bytes' as const, better: 'lower' as const, value };
      return { ...record, figures: { ...record.figures, bytesMoved } };
    });
    const data = pageData(indexTrials(comparison, longer), buildScorecard(comparison, longer));
    expect(data.variants.map(({ rebalancing }) => rebalancing.movedBytes)).toEqual(inAxis.map((bytes) => bytes + 3e6));
    expect(JSON.stringify(bytesMovedChart.data(data, defaultViewSelection(data, 900)))).toContain(
      'of it after the end',
    );
    expect(JSON.stringify(bytesMovedChart.data(typical, defaultViewSelection(typical, 900)))).not.toContain(
      'after the end',
    );
  });

  it('show every byte that went from one node to another, whatever the number of nodes', () => {
    for (const dataNodes of [12, 300]) {
      const { comparison, records } = syntheticComparison({ seeds: 1, buckets: 40, dataNodes });
      const data = pageData(indexTrials(comparison, records), buildScorecard(comparison, records));
      const bars = transferMatrix.data(data, { ...defaultViewSelection(data, 900), variant: 1 })['bars'] ?? [];
      const flows = records[1]?.ledger.flows ?? [];
      expect(bars.reduce((sum, bar) => sum + Number(bar['bytes']), 0)).toBe(flows.reduce((sum, f) => sum + f.bytes, 0));
      expect(data.receivers.length).toBeLessThanOrEqual(24);
    }
  });

  it('are left out where there is nothing to show', () => {
    const calm = page({ variants: ['p2c'], seeds: 1, calm: true, buckets: 20, dataNodes: 3, durationMs: 2000 });
    expect(CHARTS.filter((chart) => !chart.drawable(calm)).map(({ id }) => id)).toEqual([
      'whole-run-heatmap',
      'windows',
      'waterfall',
      'moves',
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

  it('leave a dead node blank in the heatmap and hatch it', () => {
    const data = heatmap.data(typical, defaultViewSelection(typical, 900));
    const down = data['states']?.find((row) => row['state'] === 'down');
    expect(down).toMatchObject({ id: 'data-3', fill: 'url(#state-down)' });
    const overlap = (data['cells'] ?? []).filter(
      (cell) =>
        cell['id'] === 'data-3' &&
        Number(cell['from']) < Number(down?.['to']) &&
        Number(cell['to']) > Number(down?.['from']),
    );
    expect(overlap).toEqual([]);
  });

  it('show the hottest of many nodes, those a fault hit, and quantiles for the rest, and say so', () => {
    const options = { variants: ['ring-hash', 'p2c'], seeds: 1, dataNodes: 300, buckets: 400 };
    const { comparison, records } = syntheticComparison(options);
    const trials = indexTrials(comparison, records);
    const data = pageData(trials, buildScorecard(comparison, records));
    const heat = data.variants[0]?.heat['data'];
    const ids = heat?.rows.map(({ id }) => id) ?? [];
    expect(ids.length).toBeLessThanOrEqual(64);
    expect(ids).toEqual(expect.arrayContaining(['data-3', 'data-5', 'data-7', 'highest', 'p50']));
    expect(heat?.starts.length).toBeLessThanOrEqual(300);
    expect(omittedDataNotes(data, trials).join(' ')).toMatch(/shows \d+ of 300 data nodes/);
    expect(data.time.starts).toHaveLength(100);
  });
});

it('opens at the worst instant after warm-up, even if warm-up was slower', () => {
  const cold = page({ seeds: 1, buckets: 60, variants: ['p2c'] });
  const { at } = defaultViewSelection(cold, 900);
  cold.variants[0]?.operations['all']?.p99.fill(1e6, 0, 1);
  expect(defaultViewSelection(cold, 900).at).toBe(at);
});
