import { expect, it } from 'vitest';
import { itemAt } from '../../../sim/base/collections.ts';
import type { LongRunRecord } from '../../../sim/record/schema.ts';
import { defaultViewSelection } from '../../charts/data/model.ts';
import { incident } from '../../testdata/incidents.ts';
import { HOUR, MEASURED_DAY } from '../../testdata/modelled-day.ts';
import { syntheticComparison, syntheticRecord } from '../../testdata/synthetic.ts';
import type { Html } from '../html.ts';
import { selectReportContent } from '../parts.ts';
import { latencySection } from './latency.ts';
import { latencyTable } from './latency-table.ts';

function rowsOf(table: Html | null): string[][] {
  const [, body = ''] = /<tbody>(.*?)<\/tbody>/s.exec(table?.text ?? '') ?? [];
  return body
    .split('</tr>')
    .map((row) =>
      row
        .replace(/\s/g, ' ')
        .split(/(?:<[^>]+>)+/)
        .filter(Boolean),
    )
    .slice(0, -1);
}

it('sums the requests that were sent in the chosen window', () => {
  const { page } = selectReportContent(incident({ hurt: { slow: 2_000, lost: 500 }, spared: {} }, { seeds: 1 }));
  const inBins = (first: number, after: number) => {
    const window = { from: first * page.time.width, to: after * page.time.width };
    return rowsOf(latencyTable(page, 'get', { ...defaultViewSelection(page, 0), ...window }));
  };
  // The fault strikes in the fourth second.
  expect(inBins(3, 5)[0]).toEqual(['hurt', '20 000', '500', '9.6 ms', '900 ms', '950 ms', '990 ms', '1 s']);
  expect(inBins(4, 5)[0]).toEqual(['hurt', '10 000', '0', '9.5 ms', '9.9 ms', '9.9 ms', '10 ms', '10 ms']);
});

it('shows no percentile above the longest request, with or without the warm-up', () => {
  const { comparison, records } = incident({ hurt: { slow: 2_000, slowMs: 1_010 } }, { seeds: 1 });
  const all = itemAt(syntheticRecord('a', 1, { buckets: 6 }).operations, 0);
  for (const [warmupMs, maxMs] of [
    [0, 1_010],
    [1_000, 1_010],
    [5_000, 10],
  ] as const) {
    const series = { ...all.series, maxMs: [10, 1_010] };
    const operations = [{ ...all, op: 'get', latency: { ...all.latency, maxMs }, series }];
    const shown = records.map((record) => ({ ...record, operations, scenario: { ...record.scenario, warmupMs } }));
    const { page } = selectReportContent({ comparison, records: shown });
    const [row] = rowsOf(latencyTable(page, 'get', { ...defaultViewSelection(page, 0), to: 5 }));
    expect(row?.slice(-2)).toEqual(['1.01 s', '1.01 s']);
    expect(page.variants[0]?.operations['get']?.p99[3]).toBe(1_010);
  }
});

it('lists each measured window of a long run at its time', () => {
  const { comparison, records } = syntheticComparison({ variants: ['a'], seeds: 1, buckets: 2, calm: true });
  const section = (longRun: LongRunRecord) =>
    latencySection(selectReportContent({ comparison, records: records.map((record) => ({ ...record, longRun })) }));
  expect(rowsOf(section(MEASURED_DAY))).toEqual([
    ['day 1, 03:00', '100', '60 ms', '80 ms', 'data is being copied'],
    ['day 1, 12:00', '400', '240 ms', 'no sample', 'the worst window'],
    ['day 1, 19:00', '100', '90 ms', '70 ms'],
  ]);
  const drain = { atMs: 20 * HOUR, endMs: 22 * HOUR, events: [], movedBytes: 1, worstAvailability: 1 };
  const incidents = [{ ...drain, latencies: { getP99Ms: 60, putP99Ms: 80 } }];
  expect(
    rowsOf(section({ ...MEASURED_DAY, incidents }))
      .at(-1)
      ?.join('|'),
  ).toMatch(/^day 1, 20:00 to 22:00.*\|60 ms\|80 ms\|not played: /);
  const first = { atMs: 20 * HOUR, requestsPerS: 100, isCopying: false, onsetMs: 10_000, worstIn: ['worstP99Ms'] };
  const onset = { latencies: { getP99Ms: 1_030, putP99Ms: 900 }, availabilityAfter: 1 };
  const crashed = { ...MEASURED_DAY, windows: [first], incidents: [{ ...drain, latencies: {}, onset }] };
  expect(rowsOf(section(crashed))).toEqual([
    ['day 1, 20:00', '100', '1.03 s', '900 ms', 'the worst moment in the first 10 s of an event'],
  ]);
  expect(section(MEASURED_DAY)?.text).toContain('<tr data-from-ms="10800000" data-to-ms="10800000">');
  expect(rowsOf(section({ ...MEASURED_DAY, windows: undefined })).map(([when]) => when)).toEqual(['day 1, 12:00']);
});
