import { describe, expect, it } from 'vitest';
import type { LongRunRecord } from '../../sim/record/schema.ts';
import { buildScorecard } from '../compare/statistics/scorecard.ts';
import { indexTrials } from '../compare/statistics/trials.ts';
import { buildLongRunClip } from '../page/motion/long-clip.ts';
import { HOUR, MEASURED_DAY, MODELLED_DAY } from '../testdata/modelled-day.ts';
import { syntheticComparison, syntheticRecord } from '../testdata/synthetic.ts';
import { chartDataFileName } from './chart.ts';
import { defaultViewSelection, type PageData } from './data/model.ts';
import { pageData } from './data/page-data.ts';
import { latencyByWindow } from './latency-by-window.ts';
import { latencyOverTime } from './latency-over-time.ts';

const LATE = { atMs: 36 * HOUR, requestsPerS: 400, isCopying: false, latencies: { getP99Ms: 30 }, worstIn: [] };
const OLDER = { ...MEASURED_DAY, windows: MEASURED_DAY.windows.map(({ latencies, ...window }) => window) };

function pageOf(a: LongRunRecord, b = a, figure = 'getP99Ms'): PageData {
  const { comparison, records: made } = syntheticComparison({ variants: ['a', 'b'], seeds: 1, buckets: 2 });
  const records = made.map((record) => ({
    ...record,
    scenario: { ...record.scenario, slo: [{ figure, max: 150 }] },
    longRun: record.variant.name === 'a' ? a : b,
  }));
  return pageData(indexTrials(comparison, records), buildScorecard(comparison, records));
}

function rowsOf(page: PageData, kind: string) {
  const { strips = [] } = latencyByWindow.data(page, defaultViewSelection(page, 900));
  return strips.filter((row) => row['kind'] === kind);
}

describe('the chart of a long run’s windows', () => {
  it('has every window of each variant at its own hour, also after the run', () => {
    const page = pageOf(MEASURED_DAY, { ...MEASURED_DAY, windows: [LATE] });
    expect(rowsOf(page, 'point').map(({ variant, x, ms, isWorst }) => [variant, x, ms, isWorst])).toEqual([
      ['a', 3, 60, 0],
      ['a', 12, 240, 1],
      ['a', 19, 90, 0],
      ['b', 36, 30, 0],
    ]);
    expect(page.windows?.time.end).toBe(36);
  });

  it('opens on the latency of the objective, without the windows that had too few requests for it', () => {
    const page = pageOf(MEASURED_DAY, MEASURED_DAY, 'putP99Ms');
    expect(rowsOf(page, 'point').map(({ ms }) => ms)).toEqual([80, 70, 80, 70]);
    expect(latencyByWindow.data(page, defaultViewSelection(page, 900))['references']).toEqual([{ y: 150 }]);
  });

  it('names the faults above the first variant that has them', () => {
    const namedIn = (first: LongRunRecord) =>
      rowsOf(pageOf(first, MEASURED_DAY), 'label').map(({ variant }) => variant);
    expect([MEASURED_DAY, { ...MEASURED_DAY, events: [] }].map(namedIn)).toEqual([['a'], ['b']]);
  });

  it('is absent if any record is too old for it', () => {
    expect([OLDER, MODELLED_DAY].map((run) => latencyByWindow.drawable(pageOf(MEASURED_DAY, run)))).toEqual([
      false,
      false,
    ]);
  });

  it('is saved under a name that tells its clock from the window’s', () => {
    const page = { ...pageOf(MEASURED_DAY), scenario: 'week' };
    expect([latencyByWindow, latencyOverTime].map((chart) => chartDataFileName(chart, page))).toEqual([
      'week-windows-h-into-run',
      'week-latency-s-into-window',
    ]);
  });
});

describe('the animation of a long run', () => {
  const figure = (value: number) => ({ label: '', unit: 'ms', better: 'lower', value }) as const;
  const figures = { getP99Ms: figure(240), getP99BeforeMs: figure(1), getP99AfterMs: figure(2) };
  const record = { ...syntheticRecord('a', 1, { buckets: 2 }), figures };

  it.each([
    ['each window', { ...MEASURED_DAY, windows: [...MEASURED_DAY.windows, LATE] }, { 3: 60, 12: 240, 19: 90 }],
    ['the worst window of an older record', OLDER, { 12: 240 }],
    ['the only window of a still older one', MODELLED_DAY, { 12: 240 }],
  ])('plots p99 only at the hour of %s', (_, run, byHour) => {
    const { p99Ms, windows = [] } = buildLongRunClip(record, run, 25, 0, 'get').clip.clients;
    expect(p99Ms).toEqual([]);
    expect(Object.fromEntries(windows.map(({ atMs, ms }) => [atMs / HOUR, ms]))).toEqual(byHour);
  });
});
