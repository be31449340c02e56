import { expect, it } from 'vitest';
import { formatRunMoment } from '../answer/messages/hotspot.ts';
import { momentOfRun } from '../compare/statistics/long-runs.ts';
import { HOUR, hours, MODELLED_DAY, modelledDisk } from '../testdata/modelled-day.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { wholeRunHotspotsSection } from './sections/hotspot-table.ts';

const calm = syntheticRecord('a', 1, { buckets: 2, calm: true });

function tableOf(load: typeof MODELLED_DAY.load | undefined) {
  const longRun = { ...MODELLED_DAY, events: [], load };
  return wholeRunHotspotsSection({ shown: [{ ...calm, longRun }] })?.text.replace(/(<[^>]+>)+/g, '|');
}

it('says what was hot, when and why', () => {
  expect(tableOf(MODELLED_DAY.load)).toMatch(/peak of the traffic\|disks of data-1 and data-2\|10\sh to 14\sh\|89 %/);
});

it('names the busiest disk if none was hot', () => {
  const load = { ...MODELLED_DAY.load, disks: [modelledDisk(1, hours(10), hours(0, 30, 3, 4))], links: [] };
  expect(tableOf(load)).toMatch(/no hotspot\|busiest: disk of data-1\|at 3\sh\|40 % \(clients 10 %, copying 30 %\)/);
});

it('has no such table for an older record', () => {
  expect(tableOf(undefined)).toBeUndefined();
});

it('names the moments of a run', () => {
  const names = [0, 5 * HOUR, 24 * HOUR].map((atMs) => formatRunMoment(momentOfRun(atMs, MODELLED_DAY)));
  expect(names).toEqual(['at the start', '5 h into the run', 'after the moves']);
});
