import { expect, it } from 'vitest';
import { itemAt } from '../../../sim/base/collections.ts';
import type { LongRunRecord } from '../../../sim/record/schema.ts';
import { defaultViewSelection } from '../../charts/data/model.ts';
import { HOUR, MEASURED_DAY } from '../../testdata/modelled-day.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { selectReportContent } from '../parts.ts';
import { shownPanels } from './playlist.ts';
import { clusterPlayerHtml } from './stage.ts';

function dayWith(events: LongRunRecord['events'] = MEASURED_DAY.events) {
  const { comparison, records } = syntheticComparison({ variants: ['a'], seeds: 1, buckets: 2, calm: true });
  const disks = MEASURED_DAY.load.disks.map(({ id, host }) => ({ id, name: id, host, before: 0.5, after: 0.5 }));
  const longRun = { ...MEASURED_DAY, disks, events };
  const { page, films } = selectReportContent({ comparison, records: records.map((each) => ({ ...each, longRun })) });
  const panels = shownPanels(page, films, defaultViewSelection(page, 0));
  return { page, at: (hour: number) => clusterPlayerHtml(panels, { subject: 'load', atMs: hour * HOUR }).text };
}

it('plays the rows of a long run’s map on its clock, and calls a tile hot only while the map does', () => {
  const { page, at } = dayWith();
  const { rows, hot, width } = itemAt(Object.values(itemAt(page.variants, 0).heat), 0);
  expect(hot).not.toEqual([]);
  for (let hour = 0.25; hour < 24; hour += 0.5) {
    const marked = Array.from(at(hour).matchAll(/data-hot="([^"]+)"/g), ([, node]) => node);
    const ofMap = hot.filter(({ from, to }) => from <= hour && hour < to).map(({ row }) => itemAt(rows, row));
    expect(new Set(marked)).toEqual(new Set(ofMap.map(({ name }) => name).filter((name) => !name.includes('link'))));
  }
  const share = itemAt(rows, 0).load.utilisation[Math.floor(11.5 / width)] ?? 0;
  expect(at(11.5)).toContain(`data-1: ${Math.round(100 * share)} % busy`);
  expect(at(11.5)).toContain('<b>day 1, 11:30</b>');
  expect(at(24)).not.toMatch(/data-subject|day 2, 0[1-9]|NaN/);
});

it('writes each label of the timeline at its own line, however close the events are', () => {
  const { at } = dayWith([10, 10.5, 23.9].map((hour) => ({ atMs: hour * HOUR, what: `event at ${hour}` })));
  const marks = [...at(0).matchAll(/class="strike" x1="([^"]+)"[^>]*>\s*<text x="([^"]+)"/g)];
  expect(marks.map(([, line, label]) => line === label)).toEqual([true, true, true]);
});
